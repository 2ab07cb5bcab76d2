//! A static file server for one person on one machine: GET and HEAD, one request per connection.

use std::convert::Infallible;
use std::io;
use std::net::TcpListener;
use std::sync::Arc;
use std::time::Duration;

use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::header::{self, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use lockscope_site::pages::NOT_FOUND;
use percent_encoding::percent_decode_str;
use tokio::net::TcpStream;
use tokio::{runtime, task, time};

/// The content of the site's file with this path.
type Lookup = dyn Fn(&str) -> Option<Vec<u8>> + Send + Sync;

type Reply = Response<Full<Bytes>>;

/// The port that a server tries first.
const USUAL_PORT: u16 = 8080;
/// How many ports it tries.
const PORTS_MAX: u16 = 20;
/// A browser asks for about six files at a time. Requests beyond this many wait for their turn.
const THREADS_MAX: usize = 64;
/// Browsers open connections speculatively. An idle one must not stay open for ever.
const SILENCE_MAX: Duration = Duration::from_secs(10);
const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// Listens on this machine only. Without a port, it takes the first free one from 8080 on.
pub fn listen(port: Option<u16>) -> Result<TcpListener, String> {
    let (first, last) = port.map_or((USUAL_PORT, USUAL_PORT + PORTS_MAX), |port| (port, port));
    let addresses: Vec<_> = (first..=last).map(|port| ([127, 0, 0, 1], port).into()).collect();
    TcpListener::bind::<&[_]>(&addresses).map_err(|error| match error.kind() {
        io::ErrorKind::AddrInUse => format!(
            "Port {first} is in use by another program. Stop that one, or choose another with `--port`."
        ),
        _ => format!("Port {first} cannot be used: {error}."),
    })
}

/// Serves a site for ever, or returns the error that keeps it from starting.
pub fn serve(listener: TcpListener, lookup: Arc<Lookup>) -> io::Result<Infallible> {
    listener.set_nonblocking(true)?;
    let runtime = runtime::Builder::new_current_thread()
        .enable_all()
        .max_blocking_threads(THREADS_MAX)
        .build()?;
    runtime.block_on(async {
        let listener = tokio::net::TcpListener::from_std(listener)?;
        loop {
            match listener.accept().await {
                Ok((stream, _)) => _ = task::spawn(converse(stream, lookup.clone())),
                // The visitor hung up first, or too many connections are open. Both are temporary.
                Err(_) => time::sleep(Duration::from_millis(100)).await,
            }
        }
    })
}

async fn converse(stream: TcpStream, lookup: Arc<Lookup>) -> hyper::Result<()> {
    let service = service_fn(|request| {
        let lookup = lookup.clone();
        // A page may take seconds to write, and must not delay the other requests.
        task::spawn_blocking(move || answer(&request, &*lookup))
    });
    http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(SILENCE_MAX)
        .keep_alive(false)
        .half_close(true)
        .title_case_headers(true)
        .serve_connection(TokioIo::new(stream), service)
        .await
}

fn answer(request: &Request<Incoming>, lookup: &Lookup) -> Reply {
    let plain = |status, text: &str| reply(status, PLAIN_TEXT, format!("{text}\n").into());
    if !request.headers().get(header::HOST).is_none_or(is_local) {
        return plain(StatusCode::FORBIDDEN, "Open this site at 127.0.0.1 or localhost.");
    }
    if ![Method::GET, Method::HEAD].contains(request.method()) {
        return plain(StatusCode::METHOD_NOT_ALLOWED, "Only GET and HEAD are answered here.");
    }
    let Some(path) = path_of(&request.uri().to_string()) else {
        return plain(StatusCode::BAD_REQUEST, "This address makes no sense to this server.");
    };
    let file = |status, path| Some(reply(status, content_type(path), lookup(path)?));
    file(StatusCode::OK, &path)
        .or_else(|| file(StatusCode::NOT_FOUND, NOT_FOUND))
        .unwrap_or_else(|| plain(StatusCode::NOT_FOUND, "There is no such file in this site."))
}

/// Whether a `Host` header names this machine. A foreign page can point its own name at this
/// machine, and could then read unpublished answers.
fn is_local(host: &HeaderValue) -> bool {
    let name = host.to_str().ok().and_then(|host| host.split(':').next());
    name.is_some_and(|name| name == "127.0.0.1" || name.eq_ignore_ascii_case("localhost"))
}

fn reply(status: StatusCode, content_type: &'static str, body: Vec<u8>) -> Reply {
    let mut reply = Response::new(body.into());
    *reply.status_mut() = status;
    for (name, value) in [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, "no-cache"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::ALLOW, "GET, HEAD"),
    ] {
        reply.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    reply
}

/// The path of the file that a request asks for; `None` if it is malformed or tries to climb out.
fn path_of(target: &str) -> Option<String> {
    let path = target.split(['?', '#']).next().unwrap_or("");
    let path = percent_decode_str(path.strip_prefix('/')?).decode_utf8().ok()?.into_owned();
    if path.contains(['\\', ':', '\0']) || path.split('/').any(|segment| segment == "..") {
        return None;
    }
    Some(if path.is_empty() || path.ends_with('/') { path + "index.html" } else { path })
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json") => "application/json",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        Some("png") => "image/png",
        Some("txt" | "py") => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::{Shutdown, SocketAddr, TcpStream};
    use std::thread;

    use super::*;

    #[test]
    fn paths_are_decoded_and_never_climb() {
        let path = path_of;
        assert_eq!(path("/"), Some("index.html".into()));
        assert_eq!(path("/lessons/a.json?v=1#x"), Some("lessons/a.json".into()));
        assert_eq!(path("/a%20b/%C3%A9.txt"), Some("a b/é.txt".into()));
        assert_eq!(path("/100%.txt"), Some("100%.txt".into()));
        for bad in ["", "x", "/../x", "/a/%2e%2E/x", "/a%2F..%2Fx", "/c:%5Cx", "/%ff", "/%00"] {
            assert_eq!(path(bad), None, "{bad}");
        }
    }

    /// Starts a server. The thread ends with the test's process.
    fn server() -> SocketAddr {
        let lookup = |path: &str| match path {
            "index.html" => Some(b"<h1>hello</h1>".to_vec()),
            "app.wasm" => Some(b"\0asm".to_vec()),
            _ => None,
        };
        let listener = listen(Some(0)).unwrap();
        let address = listener.local_addr().unwrap();
        thread::spawn(move || serve(listener, Arc::new(lookup)));
        address
    }

    fn ask(address: SocketAddr, request: &str) -> String {
        let mut stream = TcpStream::connect(address).unwrap();
        stream.write_all(request.as_bytes()).unwrap();
        stream.shutdown(Shutdown::Write).unwrap();
        let mut reply = Vec::new();
        stream.read_to_end(&mut reply).unwrap();
        String::from_utf8_lossy(&reply).into_owned()
    }

    #[test]
    fn files_come_with_their_type_and_head_without_their_body() {
        let address = server();
        let page = ask(address, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assert!(page.starts_with("HTTP/1.1 200 OK\r\n"), "{page}");
        assert!(page.contains("Content-Type: text/html"), "{page}");
        assert!(page.contains("Cache-Control: no-cache"), "{page}");
        assert!(page.ends_with("\r\n\r\n<h1>hello</h1>"), "{page}");

        let head = ask(address, "HEAD /app.wasm HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assert!(head.contains("Content-Type: application/wasm\r\n"), "{head}");
        assert!(head.contains("Content-Length: 4\r\n"), "{head}");
        assert!(head.ends_with("\r\n\r\n"), "{head}");
    }

    #[test]
    fn what_is_not_there_or_not_allowed_is_refused() {
        let address = server();
        let status = |request: &str| ask(address, request)[9..12].to_owned();
        assert_eq!(status("GET /nothing.html HTTP/1.1\r\n\r\n"), "404");
        assert_eq!(status("GET /lessons HTTP/1.1\r\n\r\n"), "404");
        assert_eq!(status("GET /lessons/ HTTP/1.1\r\n\r\n"), "404");
        assert_eq!(status("GET /%2e%2e/secret.txt HTTP/1.1\r\n\r\n"), "400");
        assert_eq!(status("GET http://other.example/ HTTP/1.1\r\n\r\n"), "400");
        assert_eq!(status("POST / HTTP/1.1\r\n\r\n"), "405");
        assert_eq!(status("nonsense\r\n\r\n"), "400");
        assert_eq!(ask(address, "\r\n\r\n"), "");
    }

    #[test]
    fn only_this_machines_names_get_an_answer() {
        let address = server();
        for (host, status) in [
            ("127.0.0.1:8080", "200"),
            ("LocalHost", "200"),
            ("other.example", "403"),
            ("localhost.other.example:8080", "403"),
        ] {
            let reply = ask(address, &format!("GET / HTTP/1.1\r\nhOST: {host}\r\n\r\n"));
            assert_eq!(&reply[9..12], status, "{host}");
        }
    }

    #[test]
    fn a_port_in_use_is_explained() {
        let port = server().port();
        let message = listen(Some(port)).unwrap_err();
        assert!(message.contains(&format!("Port {port} is in use")), "{message}");
    }

    #[test]
    fn silent_connections_do_not_block_others() {
        let address = server();
        let silent: Vec<_> = (0..THREADS_MAX + 1).map(|_| TcpStream::connect(address)).collect();
        let reply = ask(address, "GET / HTTP/1.1\r\n\r\n");
        assert!(reply.starts_with("HTTP/1.1 200"), "{reply}");
        drop(silent);
    }
}
