//! Tests interactions with a static preview while its module is loading.

use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::{Arc, OnceLock};
use std::thread;

use fantoccini::key::Key;
use whole_site_tests::book;
use whole_site_tests::browser::{Browser, in_browser};

const FIGURE: &str = "document.querySelector('figure[data-demo]')";

/// Serves the book, but holds responses for WebAssembly modules until [`SlowServer::release`] is called.
struct SlowServer {
    url: String,
    /// Whether requests for modules succeed or fail. Unset until the server is released.
    serves_modules: Arc<OnceLock<bool>>,
}

impl SlowServer {
    fn start() -> Self {
        book();
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let url = format!("http://{}/", listener.local_addr().unwrap());
        let serves_modules = Arc::new(OnceLock::new());
        let gate = Arc::clone(&serves_modules);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let gate = Arc::clone(&gate);
                thread::spawn(move || respond(&stream, &gate));
            }
        });
        Self { url, serves_modules }
    }

    fn release(&self, serves_modules: bool) {
        self.serves_modules.set(serves_modules).unwrap();
    }

    /// Opens a demo's own page, and waits until its preview accepts clicks.
    async fn open(&self, browser: &Browser, demo: &str) {
        browser.open(&format!("{}embed/{demo}/index.html", self.url)).await;
        browser.until(&format!("{FIGURE}.querySelector('button:enabled')")).await;
    }

    async fn finish_loading(&self, browser: &Browser) {
        assert_eq!(browser.text(".demo-loading").await, "Loading the demo…");
        assert!(browser.script(&format!("return {FIGURE}.dataset.live ?? null")).await.is_null());
        self.release(true);
        browser.until(&format!("{FIGURE}.dataset.live && !document.querySelector('.demo-loading')")).await;
    }
}

fn respond(mut stream: &TcpStream, serves_modules: &OnceLock<bool>) -> std::io::Result<()> {
    let head: Vec<String> =
        BufReader::new(stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let path =
        head.first().and_then(|line| line.split(' ').nth(1)).unwrap_or_default().trim_start_matches('/');
    let media_type = match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css",
        Some("js") => "text/javascript",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    };
    let file = book().files.get(path).filter(|_| !path.ends_with(".wasm") || *serves_modules.wait());
    let (status, body) = file.map_or(("404 Not Found", &[][..]), |bytes| ("200 OK", &bytes[..]));
    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {media_type}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(body)
}

#[test]
fn an_answer_and_repeated_clicks_on_play_are_applied_once_the_demo_is_live() {
    in_browser(|browser| async move {
        let server = SlowServer::start();
        server.open(&browser, "lock").await;
        let answer = browser.text(".answers button:nth-child(2)").await;
        for control in [".answers button:nth-child(2)", "button.main", "button.main"] {
            browser.click(control).await;
        }
        server.finish_loading(&browser).await;
        // Playback reaches the first note only if the second click did not pause it.
        browser.until(&format!("{FIGURE}.querySelector('[data-region=story] .note')")).await;
        // The prediction stays hidden until its verdict.
        let prediction =
            browser.script("return document.querySelector('[data-region=ask]').textContent").await;
        assert!(prediction.as_str().unwrap().contains(&answer), "{prediction}");
        browser.expect_no_complaint("after early clicks").await;
    });
}

#[test]
fn a_key_press_is_applied_and_the_focus_stays_on_its_button() {
    in_browser(|browser| async move {
        let server = SlowServer::start();
        server.open(&browser, "lock").await;
        for _ in 0..20 {
            if browser.script("return document.activeElement.textContent").await != "Free play" {
                browser.press(&Key::Tab.to_string()).await;
            }
        }
        browser.press(&Key::Enter.to_string()).await;
        server.finish_loading(&browser).await;
        let state =
            "return [document.querySelector('.demo-shell').dataset.phase, document.activeElement.dataset.do]";
        assert_eq!(browser.script(state).await, serde_json::json!(["free", "guided-run"]));
    });
}

#[test]
fn a_click_on_a_node_selects_that_node() {
    in_browser(|browser| async move {
        let server = SlowServer::start();
        server.open(&browser, "raft-election").await;
        // The preview also contains a hidden layout for narrow screens, so pick the node from the wide layout.
        browser.script("document.querySelectorAll('.wide .node')[2].id = 'third'").await;
        browser.click("#third").await;
        server.finish_loading(&browser).await;
        let state = "return document.querySelector('[data-region=ask]').textContent.includes('S3')
                       || document.querySelector('.node[data-key=S3]').matches('.selected')";
        assert_eq!(browser.script(state).await, true);
    });
}

#[test]
fn the_preview_is_inert_again_if_the_module_cannot_be_loaded() {
    in_browser(|browser| async move {
        let server = SlowServer::start();
        server.open(&browser, "lock").await;
        browser.click("button.main").await;
        server.release(false);
        browser.until("document.querySelector('.demo-failed')").await;
        let remains =
            format!("return {FIGURE}.querySelectorAll('.demo-loading, .demo-stage button:enabled').length");
        assert_eq!(browser.script(&remains).await, 0);
    });
}
