use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

use super::queue::REFUSED_PAUSE;
use super::*;

/// The behaviour of the mock mail server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Behaviour {
    Takes,
    /// The server accepts the connection and sends nothing.
    IsSilent,
    /// The server accepts a mail, but does not answer `QUIT`.
    HasNoGoodbye,
    Refuses,
    WantsALogin,
    HasNoQuotaLeft,
    /// The server answers like Microsoft 365 if the sender's mailbox is full.
    HasAFullMailbox,
    /// The server takes one mail on each connection.
    TakesOne,
}

/// Starts a mail server for one connection. Returns its port and the lines that it receives.
pub(crate) async fn server(behaviour: Behaviour) -> (u16, JoinHandle<Vec<String>>) {
    server_for(1, behaviour).await
}

pub(crate) async fn server_for(connections: usize, behaviour: Behaviour) -> (u16, JoinHandle<Vec<String>>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    let task = tokio::spawn(async move {
        let mut received = Vec::new();
        for _ in 0..connections {
            received.extend(serve(listener.accept().await.unwrap().0, behaviour).await);
        }
        received
    });
    (port, task)
}

async fn serve(mut stream: TcpStream, behaviour: Behaviour) -> Vec<String> {
    let (reader, mut writer) = stream.split();
    let mut lines = BufReader::new(reader).lines();
    let (mut received, mut in_letter, mut logged_in) = (Vec::new(), false, false);
    if behaviour != Behaviour::IsSilent {
        writer.write_all(b"220 mail.example.org\r\n").await.unwrap();
    }
    while let Ok(Some(line)) = lines.next_line().await {
        let answer = match line.split(' ').next().unwrap() {
            "." if in_letter && behaviour == Behaviour::HasAFullMailbox => {
                in_letter = false;
                "554 5.2.2 mailbox full; STOREDRV.Submission"
            }
            "." if in_letter => {
                in_letter = false;
                "250 2.0.0 taken as 4f2a"
            }
            _ if in_letter => "",
            "EHLO" => "250-mail.example.org\r\n250 AUTH PLAIN LOGIN",
            "AUTH" => {
                logged_in = true;
                "235 welcome"
            }
            "MAIL" if behaviour == Behaviour::WantsALogin && !logged_in => "530 5.7.0 Authentication required",
            "MAIL" if behaviour == Behaviour::TakesOne && received.contains(&".".to_owned()) => "421 too many mails",
            "RCPT" if line.contains("limit@") => "554 <Limit@example.org>: rejected",
            "RCPT" if behaviour == Behaviour::Refuses => "550-5.1.1 No such\r\n550 5.1.1 person",
            "DATA" if behaviour == Behaviour::HasNoQuotaLeft => "550 5.4.5 Daily user sending limit exceeded",
            "DATA" => {
                in_letter = true;
                "354 go on"
            }
            "QUIT" if behaviour == Behaviour::HasNoGoodbye => "",
            "QUIT" => "221 bye",
            _ => "250 well",
        };
        received.push(line);
        if !answer.is_empty() {
            let answer = format!("{answer}\r\n");
            writer.write_all(answer.as_bytes()).await.unwrap();
        }
    }
    received
}

async fn send(login: &str, behaviour: Behaviour) -> (Result<String, DeliveryError>, Vec<String>) {
    let (port, task) = server(behaviour).await;
    let from = "Aegis <aegis@ex\u{e4}mple.org>".parse().unwrap();
    let server = format!("smtp://{login}127.0.0.1:{port}?tls=none");
    let mailer = Mailer::new(&server, &from).unwrap();
    // Only some servers accept a domain with non-ASCII characters in the envelope.
    let mailer = Mailer { from: "Aegis <aegis@example.org>".parse().unwrap(), ..mailer };
    let notice = Notice::new("[prod] Bitte: f\u{fc}r dich", "deploy 4f2a", "Approve: ...");
    let notice = notice.linked("https://a.org/prop_7".to_owned());
    let (id, first) = (Digest::of("2"), Digest::of("1"));
    let to = "Ann <ann@example.org>".parse().unwrap();
    let sent = mailer.send(&to, &notice, &id, Some(&first)).await;
    (sent, task.await.unwrap())
}

#[tokio::test]
async fn a_mail_has_the_headers_that_gmail_and_the_standards_require() {
    let (sent, received) = send("", Behaviour::Takes).await;
    assert_eq!(sent.unwrap(), "250 2.0.0 taken as 4f2a");
    assert_eq!(received[0], "EHLO xn--exmple-cua.org");
    let count = |start: &str| received.iter().filter(|line| line.starts_with(start)).count();
    let id = |text| format!("<{:.32}@xn--exmple-cua.org>", Digest::of(text));
    for header in [
        &format!("Message-ID: {}", id("2")),
        &format!("In-Reply-To: {}", id("1")),
        &format!("References: {}", id("1")),
        "MIME-Version: 1.0",
        "Auto-Submitted: auto-generated",
        "Date: ",
        "From: ",
        "To: ",
        "Subject: ",
        "Content-Type: text/plain; charset=utf-8",
    ] {
        assert_eq!(count(header), 1, "{header}: {received:#?}");
    }
    assert!(received.contains(&"In a browser: https://a.org/prop_7".to_owned()));
    assert!(received.iter().all(|line| line.is_ascii() && line.len() <= 998));
}

/// The paused clock advances by itself while all tasks are idle.
#[tokio::test(start_paused = true)]
async fn a_mail_server_that_does_not_answer_is_given_up() {
    let (sent, _) = send("", Behaviour::IsSilent).await;
    let error = sent.unwrap_err();
    assert!(error.reason.contains("within 120 s"), "{error}");
    assert_eq!(error.retry_after, None);
}

#[tokio::test]
async fn a_mail_is_sent_even_if_the_server_does_not_answer_quit() {
    let (sent, _) = send("", Behaviour::HasNoGoodbye).await;
    sent.unwrap();
}

#[tokio::test]
async fn the_error_has_the_mail_servers_reason_for_refusing() {
    let (sent, _) = send("", Behaviour::Refuses).await;
    let error = sent.unwrap_err();
    assert!(error.reason.contains("No such person"), "{error}");
    assert_eq!((error.retry_after, error.is_recipients_fault), (Some(REFUSED_PAUSE), true));
}

#[tokio::test]
async fn a_mail_servers_password_can_have_any_character() {
    let (sent, _) = send("", Behaviour::WantsALogin).await;
    let error = sent.unwrap_err();
    assert!(error.reason.contains("Authentication required"), "{error}");
    let (sent, received) = send("ann:p%23%2F%3F%25@", Behaviour::WantsALogin).await;
    sent.unwrap();
    let login = STANDARD.encode("\0ann\0p#/?%");
    assert!(received.contains(&format!("AUTH PLAIN {login}")), "{received:?}");
}

async fn send_at_once(port: u16, names: &[&str]) -> Vec<Result<String, DeliveryError>> {
    let mailer = Mailer::new(&format!("smtp://127.0.0.1:{port}"), &"aegis@example.org".parse().unwrap()).unwrap();
    let notice = Notice::new("Vote", "Benches", "");
    let to: Vec<Mailbox> = names.iter().map(|name| format!("{name}@example.org").parse().unwrap()).collect();
    futures::future::join_all(to.iter().map(|to| mailer.send(to, &notice, &Digest::ZERO, None))).await
}

#[tokio::test]
async fn mails_that_are_sent_at_once_share_one_connection() {
    let (port, received) = server(Behaviour::Takes).await;
    assert!(send_at_once(port, &["ann"; 10]).await.iter().all(Result::is_ok));
    let received = received.await.unwrap();
    assert_eq!(received.iter().filter(|line| line.starts_with("RCPT")).count(), 10);
    assert_eq!(received.last().unwrap(), "QUIT");
}

#[tokio::test]
async fn a_connection_that_the_server_has_ended_is_replaced_at_once() {
    let (port, _received) = server_for(3, Behaviour::TakesOne).await;
    assert!(send_at_once(port, &["ann"; 3]).await.iter().all(Result::is_ok));
}

#[tokio::test]
async fn a_fault_of_the_sender_or_its_quota_is_tried_once_for_all_mails() {
    for (behaviour, code) in [(Behaviour::HasNoQuotaLeft, "5.4.5"), (Behaviour::WantsALogin, "5.7.0")] {
        let (port, _received) = server(behaviour).await;
        for sent in send_at_once(port, &["ann", "ben"]).await {
            let error = sent.unwrap_err();
            assert!(error.reason.contains(code) && !error.is_recipients_fault, "{error:?}");
            assert!(behaviour == Behaviour::WantsALogin || error.retry_after > Some(REFUSED_PAUSE / 2), "{error:?}");
        }
    }
}

#[tokio::test]
async fn the_words_in_an_address_hold_back_no_other_mail() {
    let (port, _received) = server_for(2, Behaviour::Takes).await;
    let sent = send_at_once(port, &["limit", "ann"]).await;
    assert!(sent[0].is_err() && sent[1].is_ok(), "{sent:?}");
}
