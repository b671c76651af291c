//! Certificates, their statements, and bundles.

#![no_main]

use std::io::Cursor;

use aegis_crypto::Certificate;
use aegis_ledger::Statement;
use aegis_verify::{BundleFile, Check, Checks, CertificateFile, Pin};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(certificate) = Certificate::parse(bytes) {
        drop(Statement::parse(certificate.statement()));
    }
    drop(Statement::parse(&String::from_utf8_lossy(bytes)));
    drop(CertificateFile::parse(bytes));
    let mut report = Vec::<Check>::new();
    let checks = &mut Checks::new(&mut report);
    drop(BundleFile::open(checks, Cursor::new(bytes.to_vec())).and_then(|file| {
        let genesis = file.genesis(checks, Pin::None)?;
        file.recount(checks, &genesis, Vec::new())
    }));
});
