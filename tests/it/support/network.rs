//! Loopback addresses that no other test uses, in this process or in another one.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, UdpSocket};

/// The addresses from 127.a.b.1 to 127.a.b.254.
pub struct Network {
    prefix: [u8; 3],
    /// No other test can bind this socket's address. The system releases it even if the test is killed.
    _reservation: UdpSocket,
}

impl Network {
    pub fn reserve() -> Self {
        loop {
            // A network that was just released may still have processes, so the choice is random.
            let prefix = [127, fastrand::u8(1..=254), fastrand::u8(..)];
            match UdpSocket::bind((address(prefix, 0), 8000)) {
                Ok(socket) => return Self { prefix, _reservation: socket },
                Err(error) => assert_eq!(error.kind(), ErrorKind::AddrInUse, "{error}"),
            }
        }
    }

    pub fn address(&self, host: u64) -> Ipv4Addr {
        address(self.prefix, host)
    }

    /// Returns the first address, for a test that needs only one.
    pub fn host(&self) -> String {
        self.address(1).to_string()
    }
}

fn address([a, b, c]: [u8; 3], host: u64) -> Ipv4Addr {
    Ipv4Addr::new(a, b, c, u8::try_from(host).unwrap())
}
