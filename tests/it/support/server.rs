//! A small HTTP server, which plays services that people run beside a cluster.

use std::fmt::Display;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};

/// A status line, additional headers and a body.
pub type PreparedAnswer<S = &'static str> = (S, &'static str, String);

/// Answers the body of each request, one after another, until the process ends. Without an answer,
/// the connection breaks. Returns the URL.
pub fn serve(mut answer: impl FnMut(&str) -> Option<PreparedAnswer> + Send + 'static) -> String {
    serve_all(move |_, _, body| answer(body))
}

/// Like [`serve`], with the method and the path as well.
pub fn serve_all<S: Display>(
    mut answer: impl FnMut(&str, &str, &str) -> Option<PreparedAnswer<S>> + Send + 'static,
) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let Ok(mut stream) = stream else { return };
            let (line, body) = read(&mut stream);
            let mut words = line.split(' ');
            let mut word = || words.next().unwrap_or_default();
            let Some((status, headers, body)) = answer(word(), word(), &body) else {
                continue;
            };
            let head =
                format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\nconnection: close\r\n{headers}\r\n", body.len());
            // A client that has stopped waiting reads nothing.
            let _ = stream.write_all((head + &body).as_bytes());
        }
    });
    url
}

/// Returns the first line and the body of a request.
fn read(stream: &mut TcpStream) -> (String, String) {
    let mut reader = BufReader::new(stream);
    let (mut length, mut first, mut line) = (0, String::new(), String::new());
    reader.read_line(&mut first).unwrap();
    while reader.read_line(&mut line).unwrap() > 2 {
        if let Some(value) = line.to_lowercase().strip_prefix("content-length:") {
            length = value.trim().parse().unwrap();
        }
        line.clear();
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();
    (first, String::from_utf8(body).unwrap())
}
