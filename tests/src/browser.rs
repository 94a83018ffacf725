//! A browser driven from a test. Its driver listens on a free port, and both stop when the test program exits, even
//! after a crash.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::future::Future;
use std::io::{BufRead as _, BufReader};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::rc::Rc;
use std::sync::{Condvar, LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant};

use demos::conformance::depth;
use fantoccini::actions::{InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction, TouchActions};
use fantoccini::elements::Element;
use fantoccini::error::{CmdError, ErrorStatus};
use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder, Locator};
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::runtime::Runtime;
use url::Url;

/// The install paths of Debian's `chromium` and `chromium-driver`. The variable `CHROMIUM` selects another browser.
const CHROMIUM: &str = "/usr/bin/chromium";
const CHROMEDRIVER: &str = "/usr/bin/chromedriver";
/// The install path of Debian's `firefox-esr`. Its driver comes from `cargo install geckodriver`.
const FIREFOX: &str = "/usr/bin/firefox-esr";
/// The install paths of Debian's `webkit2gtk-driver` and `xvfb`. The browser itself is in an architecture-specific
/// folder.
const WEBKIT_DRIVER: &str = "/usr/bin/WebKitWebDriver";
const DISPLAY_SERVER: &str = "/usr/bin/Xvfb";

const FLAGS: &str = include_str!("../chromium.flags");

/// The height of the toolbars in a Chromium window, in CSS pixels.
const TOOLBARS_HEIGHT: u32 = 143;

/// The maximum time to wait for a condition in a page. It is generous because the tests may run on a busy machine,
/// where a simulation falls behind real time once its frames are slow.
const TIMEOUT: Duration = Duration::from_secs(60);

/// The maximum time to retry a click while another element covers the target.
const CLICK_TIMEOUT: Duration = Duration::from_secs(5);

/// A browser engine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Engine {
    /// Chromium's engine.
    Blink,
    /// Firefox's engine.
    Gecko,
    /// Safari's engine, run in the MiniBrowser of WebKit's GTK port.
    WebKit,
}

/// The driver and browser executables of a browser engine.
struct Programs {
    driver: PathBuf,
    browser: PathBuf,
}

impl Engine {
    /// Locates the engine's programs, or reports which one is missing.
    fn programs(self) -> Result<Programs, String> {
        let there = |program: &str, packages: &str| match Path::new(program).exists() {
            true => Ok(PathBuf::from(program)),
            false => Err(format!("{program} is not there ({packages})")),
        };
        match self {
            Self::Blink => Ok(Programs {
                driver: there(CHROMEDRIVER, "package chromium-driver")?,
                browser: there(&chromium(), "package chromium or chromium-headless-shell")?,
            }),
            Self::Gecko => Ok(Programs {
                driver: on_path("geckodriver")
                    .ok_or("geckodriver is not on the PATH (cargo install geckodriver)")?,
                browser: there(FIREFOX, "package firefox-esr")?,
            }),
            Self::WebKit => {
                there(DISPLAY_SERVER, "package xvfb")?;
                let driver = there(WEBKIT_DRIVER, "package webkit2gtk-driver")?;
                let browser = mini_browser().ok_or("there is no MiniBrowser (package webkit2gtk-driver)")?;
                Ok(Programs { driver, browser })
            }
        }
    }
}

fn chromium() -> String {
    std::env::var("CHROMIUM").unwrap_or_else(|_| CHROMIUM.to_owned())
}

fn on_path(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path).map(|folder| folder.join(program)).find(|file| file.is_file())
}

/// Finds WebKit's MiniBrowser, at a path such as `/usr/lib/x86_64-linux-gnu/webkit2gtk-4.1/MiniBrowser`.
fn mini_browser() -> Option<PathBuf> {
    let folders = |folder: &Path| -> Vec<PathBuf> {
        let entries = std::fs::read_dir(folder).into_iter().flatten();
        let mut paths: Vec<PathBuf> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
        paths.sort();
        paths
    };
    let architectures = folders(Path::new("/usr/lib"));
    let versions = architectures.iter().flat_map(|folder| folders(folder));
    versions
        .filter(|folder| folder.to_string_lossy().contains("/webkit2gtk-"))
        .map(|folder| folder.join("MiniBrowser"))
        .find(|file| file.is_file())
}

/// Runs a test in a new Chromium window.
///
/// # Panics
/// If the browser is missing or doesn't start.
pub fn in_browser<F: Future<Output = ()>>(test: impl FnOnce(Browser) -> F) {
    in_engine(Engine::Blink, test);
}

/// Runs a test in Chromium and, if `SITE_GEN_TEST_DEPTH` is `full`, again in WebKit.
///
/// # Panics
/// If a browser is missing or doesn't start.
pub fn in_blink_and_webkit<F: Future<Output = ()>>(test: impl Fn(Browser) -> F) {
    for &engine in depth::<&[Engine]>(&[Engine::Blink], &[Engine::Blink, Engine::WebKit]) {
        eprintln!("in {engine:?}");
        in_engine(engine, &test);
    }
}

/// Runs a test in a browser with no state from other tests.
///
/// # Panics
/// If the browser is missing or doesn't start.
pub fn in_engine<F: Future<Output = ()>>(engine: Engine, test: impl FnOnce(Browser) -> F) {
    static TURNS: BrowserSlots = BrowserSlots { taken: Mutex::new(0), released: Condvar::new() };
    static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().expect("a runtime"));
    /// Idle Chromium instances, reused because starting one takes longer than most tests. An instance whose test failed
    /// is not reused.
    static IDLE: Mutex<Vec<(Driver, Client)>> = Mutex::new(Vec::new());

    let programs = engine.programs().unwrap_or_else(|missing| panic!("this test cannot run: {missing}"));
    let _turn = TURNS.take();
    let idle = || IDLE.lock().unwrap_or_else(PoisonError::into_inner);
    let running = idle().pop_if(|_| engine == Engine::Blink);
    let (driver, client) = running.unwrap_or_else(|| {
        let driver = Driver::start(engine, programs);
        let client = RUNTIME.block_on(driver.session());
        (driver, client)
    });
    let browser = Browser { client: client.clone(), engine, origins: Rc::default() };
    if engine == Engine::Blink {
        RUNTIME.block_on(in_new_window(browser, test));
        idle().push((driver, client));
    } else {
        RUNTIME.block_on(test(browser));
    }
}

/// Runs a test in a new window, then clears local storage and the cache so that the next test starts clean.
async fn in_new_window<F: Future<Output = ()>>(browser: Browser, test: impl FnOnce(Browser) -> F) {
    let client = &browser.client;
    let ask = async |name, parameters| client.issue_cmd(DevTools(name, parameters)).await.expect(name);
    let first = client.window().await.expect("a window");
    let window = client.new_window(false).await.expect("another window").handle;
    client.switch_to_window(window).await.expect("the new window");
    browser.resize(1_280, 900).await;
    ask("Emulation.setFocusEmulationEnabled", json!({ "enabled": true })).await;
    // Discard the previous test's console messages.
    browser.complaints().await;
    test(browser.clone()).await;
    client.close_window().await.expect("a closed window");
    client.switch_to_window(first).await.expect("the first window");
    for origin in browser.origins.take() {
        ask("Storage.clearDataForOrigin", json!({ "origin": origin, "storageTypes": "local_storage" })).await;
    }
    ask("Network.clearBrowserCache", json!({})).await;
}

/// A script that runs the command in its arguments. When its input closes, it kills all processes that the command
/// started and removes the browser profile.
const WATCHDOG: &str = r#""$@" & exec >&-; read _; trap '' TERM; kill 0; sleep 1; rm -rf "$0"; kill -9 0"#;

/// A semaphore that limits the number of running browsers to the number of cores plus one. More browsers would slow
/// each other down and cause timeouts.
struct BrowserSlots {
    taken: Mutex<usize>,
    released: Condvar,
}

/// A permit to run a browser, released when dropped.
struct BrowserPermit<'a>(&'a BrowserSlots);

impl BrowserSlots {
    fn take(&self) -> BrowserPermit<'_> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let taken = self.taken.lock().unwrap_or_else(PoisonError::into_inner);
        let free = self.released.wait_while(taken, |taken| *taken > cores);
        *free.unwrap_or_else(PoisonError::into_inner) += 1;
        BrowserPermit(self)
    }
}

impl Drop for BrowserPermit<'_> {
    fn drop(&mut self) {
        *self.0.taken.lock().unwrap_or_else(PoisonError::into_inner) -= 1;
        self.0.released.notify_one();
    }
}

/// A running WebDriver server, with its browser's profile folder and virtual display.
struct Driver {
    engine: Engine,
    browser: PathBuf,
    /// The watchdog process. Dropping this value closes its input, which stops the driver.
    _process: Child,
    port: u16,
    /// The driver's temporary folder, in which it creates the browser's profile.
    _profile: TempDir,
    /// The virtual display, which stops with the driver.
    _display: Option<Display>,
}

impl Driver {
    fn start(engine: Engine, programs: Programs) -> Self {
        let profile = TempDir::new().expect("a profile folder");
        let display = (engine == Engine::WebKit).then(Display::start);
        let mut command = Command::new("sh");
        command
            .args(["-c", WATCHDOG])
            .arg(profile.path())
            .arg(&programs.driver)
            .env("TMPDIR", profile.path());
        // The headless shell saves downloads in its working folder.
        command.current_dir(profile.path());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        // Put the driver and its browser in their own process group, so that they can be killed together.
        command.process_group(0);
        let mut port = 0;
        match engine {
            Engine::Blink => command.arg("--port=0"),
            // Firefox refuses to run as root if another user owns the home folder, as in GitHub's container jobs.
            Engine::Gecko => command.args(["--port=0", "--websocket-port=0"]).env("HOME", profile.path()),
            Engine::WebKit => {
                // Choose a free port in advance, because WebKit's driver doesn't accept port 0 and doesn't print its
                // port.
                port = free_port();
                command.arg(format!("--port={port}")).stdout(Stdio::null());
                // Keep WebKit from writing caches and settings to the real home folder.
                command.env("HOME", profile.path()).env("XDG_RUNTIME_DIR", profile.path());
                // Keep WebKit from emulating a GPU on a machine without one.
                command
                    .env("WEBKIT_DISABLE_COMPOSITING_MODE", "1")
                    .env("WEBKIT_DISABLE_DMABUF_RENDERER", "1");
                command.env("DISPLAY", display.as_ref().map_or("", |display| &display.name))
            }
        };
        let mut process = command.spawn().unwrap_or_else(|error| panic!("{engine:?}'s driver: {error}"));
        if let Some(output) = process.stdout.take() {
            // Drivers print their port as "ChromeDriver was started successfully on port 37261." or "… Listening on
            // 127.0.0.1:37261".
            let parse_port = |line: &str| {
                let rest = line
                    .rsplit_once("successfully on port ")
                    .or(line.rsplit_once("Listening on 127.0.0.1:"))?
                    .1;
                rest.trim_end_matches('.').parse().ok()
            };
            let mut lines = BufReader::new(output).lines().map_while(Result::ok);
            port = lines.find_map(|line| parse_port(&line)).expect("the driver says its port");
            // Keep draining the output, because a closed pipe would kill the driver.
            std::thread::spawn(move || lines.for_each(drop));
        }
        let driver = Self {
            engine,
            browser: programs.browser,
            _process: process,
            port,
            _profile: profile,
            _display: display,
        };
        driver.wait_until_it_listens();
        driver
    }

    fn wait_until_it_listens(&self) {
        let deadline = Instant::now() + TIMEOUT;
        while TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).is_err() {
            assert!(Instant::now() < deadline, "{:?}'s driver doesn't listen", self.engine);
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    async fn session(&self) -> Client {
        let capabilities = match self.engine {
            Engine::Blink => {
                let mut flags = vec!["--headless", "--window-size=1280,900"];
                flags.extend(FLAGS.lines().filter(|line| line.starts_with("--")));
                json!({
                    "goog:chromeOptions": { "binary": self.browser, "args": flags },
                    "goog:loggingPrefs": { "browser": "ALL" },
                    // On a busy machine, a script that steps through a run can exceed the default of 30 seconds.
                    "timeouts": { "script": 120_000 },
                })
            }
            Engine::Gecko => json!({
                "moz:firefoxOptions": {
                    "binary": self.browser,
                    "args": ["-headless", "-width", "1280", "-height", "900"],
                },
            }),
            Engine::WebKit => json!({
                "webkitgtk:browserOptions": { "binary": self.browser, "args": ["--automation"] },
            }),
        };
        let capabilities: Capabilities = serde_json::from_value(capabilities).expect("an object");
        let mut builder = ClientBuilder::new(hyper_util::client::legacy::connect::HttpConnector::new());
        builder.capabilities(capabilities);
        builder.connect(&format!("http://127.0.0.1:{}", self.port)).await.expect("a session")
    }
}

fn free_port() -> u16 {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
    listener.local_addr().expect("its address").port()
}

/// A virtual display, for a browser without a headless mode.
struct Display {
    process: Child,
    /// The display name, such as `:99`.
    name: String,
}

impl Display {
    fn start() -> Self {
        let mut process = Command::new(DISPLAY_SERVER)
            .args(["-displayfd", "1", "-screen", "0", "1280x1024x24", "-nolisten", "tcp"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("a display server");
        let output = process.stdout.take().expect("its output");
        let number =
            BufReader::new(output).lines().map_while(Result::ok).next().expect("the display's number");
        Self { process, name: format!(":{}", number.trim()) }
    }
}

impl Drop for Display {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// One browser window. Any driver error fails the test, with the selector or script in the message.
#[derive(Debug, Clone)]
pub struct Browser {
    client: Client,
    engine: Engine,
    /// The origins that the window has visited.
    origins: Rc<RefCell<BTreeSet<String>>>,
}

impl Browser {
    /// Navigates to a URL, reloading it if it is the current one.
    ///
    /// # Panics
    /// If the browser rejects the command, as with all methods of this type.
    pub async fn open(&self, url: &str) {
        self.origins
            .borrow_mut()
            .extend(Url::parse(url).map(|url| url[..url::Position::BeforePath].to_owned()));
        // Load a blank page first, because navigating to a URL that differs only in its fragment wouldn't reload the
        // page.
        self.client.goto("about:blank").await.expect("an empty page");
        self.client.goto(url).await.unwrap_or_else(|error| panic!("open {url}: {error}"));
    }

    /// Reloads the page.
    pub async fn reload(&self) {
        self.client.refresh().await.expect("a reload");
    }

    /// Returns the current URL, after giving demos time to write their state to it.
    pub async fn url(&self) -> String {
        tokio::time::sleep(Duration::from_millis(450)).await;
        self.client.current_url().await.expect("an address").into()
    }

    /// Opens the Lab panel of every loaded demo and expands its collapsed sections.
    pub async fn open_lab(&self) {
        self.open_lab_of("figure[data-live]").await;
    }

    /// Opens the Lab panel of only the demos that match the selector `figure`. Interacting with another demo would
    /// write that demo's state to the page's URL.
    pub async fn open_lab_of(&self, figure: &str) {
        let script = format!(
            "for (const figure of document.querySelectorAll('{figure}')) {{
               figure.querySelector('[data-do=lab][aria-expanded=false]')?.click();
               figure.querySelectorAll('details').forEach((part) => (part.open = true));
             }}"
        );
        self.script(&script).await;
        self.settle().await;
    }

    /// Waits until the page has stopped scrolling. A demo starts to scroll itself into view one frame after a click.
    pub async fn settle(&self) {
        let script = "for (let still = 0; still < 4; ) {
              const before = scrollY;
              await new Promise(requestAnimationFrame);
              still = scrollY === before ? still + 1 : 0;
            }
            return null";
        self.script_async(script).await;
    }

    /// Runs a script and returns the value of its `return`.
    pub async fn script(&self, script: &str) -> Value {
        let result = self.client.execute(script, Vec::new()).await;
        result.unwrap_or_else(|error| panic!("run `{script}`: {error}"))
    }

    /// Runs `script` as the body of an async function, and returns its result. An exception fails the test.
    pub async fn script_async(&self, script: &str) -> Value {
        let wrapped = format!(
            "const done = arguments[arguments.length - 1];\n(async () => {{ {script} }})().then(done, (error) => done({{ uncaught: String(error) }}));"
        );
        let result = self.client.execute_async(&wrapped, Vec::new()).await;
        let value = result.unwrap_or_else(|error| panic!("run `{script}`: {error}"));
        assert!(value.get("uncaught").is_none(), "run `{script}`: {value}");
        value
    }

    /// Waits until an expression is true in the page.
    pub async fn until(&self, condition: &str) {
        let deadline = Instant::now() + TIMEOUT;
        let script = format!("return Boolean({condition})");
        // Retry on errors too, because a page briefly rejects scripts while it navigates.
        while !matches!(self.client.execute(&script, Vec::new()).await, Ok(Value::Bool(true))) {
            assert!(Instant::now() < deadline, "waited {TIMEOUT:?} in vain for `{condition}`");
            tokio::time::sleep(Duration::from_millis(25)).await;
        }
    }

    /// Scrolls to an element and clicks its center, as a user would.
    pub async fn click(&self, selector: &str) {
        let element = self.find(selector).await;
        // Smooth scrolling would interfere with the driver's own scrolling.
        let scroll = "arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' })";
        let target = serde_json::to_value(&element).expect("a reference to an element");
        let deadline = Instant::now() + CLICK_TIMEOUT;
        loop {
            self.client.execute(scroll, vec![target.clone()]).await.expect("an element to scroll to");
            match element.click().await {
                // Retry if the page moved between scrolling and clicking, which happens while it follows a link to a
                // demo.
                Err(CmdError::Standard(error))
                    if error.error == ErrorStatus::ElementClickIntercepted && Instant::now() < deadline => {}
                result => return result.unwrap_or_else(|error| panic!("click `{selector}`: {error}")),
            }
        }
    }

    /// Drags one element onto another, by mouse or by touch.
    pub async fn drag(&self, from: &str, onto: &str, by_finger: bool) {
        let (from, onto) = (self.find(from).await, self.find(onto).await);
        let target = serde_json::to_value(&from).expect("a reference to an element");
        let scroll = "arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' })";
        self.client.execute(scroll, vec![target]).await.expect("an element to scroll to");
        let move_to = |element: &Element| PointerAction::MoveToElement {
            element: element.clone(),
            duration: Some(Duration::from_millis(50)),
            x: 0.0,
            y: 0.0,
        };
        let actions = [
            move_to(&from),
            PointerAction::Down { button: MOUSE_BUTTON_LEFT },
            move_to(&onto),
            PointerAction::Up { button: MOUSE_BUTTON_LEFT },
        ];
        let performed = if by_finger {
            let finger = actions.into_iter().fold(TouchActions::new("finger".to_owned()), TouchActions::then);
            self.client.perform_actions(finger).await
        } else {
            let mouse = actions.into_iter().fold(MouseActions::new("mouse".to_owned()), MouseActions::then);
            self.client.perform_actions(mouse).await
        };
        performed.expect("a drag");
    }

    /// Rests a finger on a point of the viewport for `hold`, and then moves it to another point.
    pub async fn swipe(&self, from: [f64; 2], hold: Duration, to: [f64; 2]) {
        let move_to = |[x, y]: [f64; 2]| PointerAction::MoveTo { duration: None, x, y };
        let finger = TouchActions::new("finger".to_owned())
            .then(move_to(from))
            .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
            .then(PointerAction::Pause { duration: hold })
            .then(move_to([0, 1].map(|axis| from[axis].midpoint(to[axis]))))
            .then(move_to(to))
            .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
        self.client.perform_actions(finger).await.expect("a swipe");
    }

    async fn find(&self, selector: &str) -> Element {
        let found = self.client.find(Locator::Css(selector)).await;
        found.unwrap_or_else(|error| panic!("find `{selector}`: {error}"))
    }

    /// Types into the focused element, using only the keyboard. Special keys are those of `fantoccini::key::Key`.
    pub async fn press(&self, keys: &str) {
        let focused = self.client.active_element().await.expect("a focused element");
        focused.send_keys(keys).await.unwrap_or_else(|error| panic!("type {keys:?}: {error}"));
    }

    /// Switches to the page's first frame. Later commands apply to that frame.
    pub async fn enter_frame(&self) {
        self.find("iframe").await;
        self.client.enter_frame(0).await.expect("a frame");
    }

    /// Returns the rendered text of the first element that matches `selector`.
    pub async fn text(&self, selector: &str) -> String {
        let element = self.find(selector).await;
        element.text().await.expect("its text")
    }

    /// Returns the errors, failed requests and policy violations logged to the console since the last call. Only
    /// Chromium's driver reports them, so the list is empty in other engines.
    pub async fn complaints(&self) -> Vec<String> {
        if self.engine != Engine::Blink {
            return Vec::new();
        }
        let entries = self.client.issue_cmd(ConsoleLog).await.expect("the console's entries");
        let entries = entries.as_array().cloned().unwrap_or_default();
        entries
            .iter()
            .map(|entry| (entry["level"].as_str().unwrap_or(""), entry["message"].as_str().unwrap_or("")))
            .filter(|(level, message)| *level == "SEVERE" || message.contains("Content Security Policy"))
            .map(|(level, message)| format!("{level}: {message}"))
            .collect()
    }

    /// Fails the test if the console has logged an error or policy violation since the last check.
    pub async fn expect_no_complaint(&self, where_: &str) {
        let problems = self.complaints().await;
        assert!(problems.is_empty(), "{where_}: {problems:#?}");
    }

    /// Takes a screenshot of the window, for manual inspection.
    pub async fn screenshot(&self) -> Vec<u8> {
        self.client.screenshot().await.expect("a picture")
    }

    /// Emulates a user preference such as `prefers-reduced-motion`. Chromium only.
    pub async fn prefer(&self, feature: &str, value: &str) {
        let features = json!([{ "name": feature, "value": value }]);
        let media = DevTools("Emulation.setEmulatedMedia", json!({ "features": features }));
        self.client.issue_cmd(media).await.expect("another preference");
    }

    /// Emulates a phone of any width, with touch input and no mouse. Chromium only.
    pub async fn become_phone(&self, width: u32, height: u32) {
        let size = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": true });
        for command in [
            DevTools("Emulation.setDeviceMetricsOverride", size),
            DevTools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })),
        ] {
            self.client.issue_cmd(command).await.expect("a phone");
        }
    }

    /// Emulates print media. Chromium only.
    pub async fn become_paper(&self) {
        let media = DevTools("Emulation.setEmulatedMedia", json!({ "media": "print" }));
        self.client.issue_cmd(media).await.expect("paper");
    }

    /// Sets the size of the window in CSS pixels, including the browser's toolbars.
    pub async fn resize(&self, width: u32, height: u32) {
        // The headless shell has no toolbars, but a page must fit the same viewport there.
        let is_shell = self.engine == Engine::Blink && chromium().ends_with("headless-shell");
        let height = if is_shell { height - TOOLBARS_HEIGHT } else { height };
        self.client.set_window_size(width, height).await.expect("another size");
    }

    /// Sets the size of the viewport in CSS pixels.
    pub async fn resize_viewport(&self, width: u32, height: u32) {
        self.settle().await;
        let toolbars = self.script("return outerHeight - innerHeight").await;
        let toolbars: u32 = serde_json::from_value(toolbars).expect("a height");
        self.client.set_window_size(width, height + toolbars).await.expect("another size");
    }
}

/// A WebDriver command that fetches new console entries. It is nonstandard, but ChromeDriver supports it.
#[derive(Debug)]
struct ConsoleLog;

impl WebDriverCompatibleCommand for ConsoleLog {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, url::ParseError> {
        base.join(&format!("session/{}/se/log", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _url: &Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(json!({ "type": "browser" }).to_string()))
    }
}

/// A Chrome DevTools Protocol command and its parameters.
#[derive(Debug)]
struct DevTools(&'static str, Value);

impl WebDriverCompatibleCommand for DevTools {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, url::ParseError> {
        base.join(&format!("session/{}/goog/cdp/execute", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _url: &Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(json!({ "cmd": self.0, "params": self.1 }).to_string()))
    }
}
