//! `lockscope serve` in a clone, as `cargo xtask serve` starts it.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{Command, Stdio};

fn get(address: &str, path: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    write!(stream, "GET /{path} HTTP/1.1\r\n\r\n").unwrap();
    let mut reply = String::new();
    stream.read_to_string(&mut reply).unwrap();
    reply
}

#[test]
fn a_clone_serves_every_kind_of_page_and_ends_with_its_input() {
    let mut server = Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .args(["serve", "--port", "0"])
        .env("LOCKSCOPE_END_WITH_INPUT", "1")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut first = String::new();
    BufReader::new(server.stdout.take().unwrap()).read_line(&mut first).unwrap();
    let address = first.split('/').nth(2).expect(&first);

    assert!(get(address, "style.css").contains("--ground: #"));
    assert!(get(address, "lessons/no-such-lesson.html").starts_with("HTTP/1.1 404"));
    for path in ["", "lessons/break-it.html", "advisor.html", "evidence/redlock/clock_jump.html"] {
        let page = get(address, path);
        assert!(page.contains("<h1"), "{path}: {page}");
        // A page reloads when the news name another version than its script's address.
        let (_, version) = page.split_once("/reload.js?version=").expect(path);
        let news = format!(r#"{{"problems":[],"version":"{}"}}"#, &version[..16]);
        assert!(get(address, &format!("reload/{path}")).ends_with(&news), "{path}");
    }

    drop(server.stdin.take());
    assert!(server.wait().unwrap().success());
}
