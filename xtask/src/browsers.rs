//! The browsers that the tests drive.

use crate::programs::Tool;

/// These make text as wide on a bare machine as on a developer's.
const FONT_PACKAGES: &[&str] = &["fonts-liberation", "fonts-dejavu-core"];

/// What the everyday test needs.
pub const CHROMIUM: &[Tool] = ALL.split_at(1).0;

/// What all browser tests need.
pub const ALL: &[Tool] = &[
    Tool {
        title: "Chromium or Chrome",
        variable: "CHROMIUM",
        names: &[
            // The same engine without the browser's own interface. It opens a page in half the time.
            "chromium-headless-shell",
            "chromium",
            "chromium-browser",
            "google-chrome",
            "google-chrome-stable",
            "/Applications/Chromium.app/Contents/MacOS/Chromium",
            "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        ],
        probe: &["--version"],
        debian_package: "chromium-headless-shell",
        companions: FONT_PACKAGES,
        linux_only: false,
    },
    Tool {
        title: "Firefox",
        variable: "FIREFOX",
        names: &["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"],
        probe: &["--version"],
        debian_package: "firefox-esr",
        companions: FONT_PACKAGES,
        linux_only: false,
    },
    Tool {
        title: "WebKitWebDriver",
        variable: "WEBKIT_WEBDRIVER",
        names: &["WebKitWebDriver"],
        probe: &["--help"],
        debian_package: "webkit2gtk-driver",
        companions: FONT_PACKAGES,
        linux_only: true,
    },
    Tool {
        title: "Xvfb",
        variable: "XVFB",
        names: &["Xvfb"],
        probe: &["-help"],
        debian_package: "xvfb",
        companions: FONT_PACKAGES,
        linux_only: true,
    },
];
