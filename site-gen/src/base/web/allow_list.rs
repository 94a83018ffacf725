//! The external hosts that pages may load resources from, as listed in the `[allow]` table of `site.toml`.

use std::collections::BTreeSet;
use std::fmt;

/// A kind of resource that the Content Security Policy restricts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Resource {
    Images,
    Media,
    Frames,
    Scripts,
    Styles,
    Fonts,
    Connections,
}

impl Resource {
    pub(crate) const ALL: [Self; 7] = [
        Self::Images,
        Self::Media,
        Self::Frames,
        Self::Scripts,
        Self::Styles,
        Self::Fonts,
        Self::Connections,
    ];

    /// Returns the key for this kind of resource in the `[allow]` table.
    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Images => "images",
            Self::Media => "media",
            Self::Frames => "frames",
            Self::Scripts => "scripts",
            Self::Styles => "styles",
            Self::Fonts => "fonts",
            Self::Connections => "connections",
        }
    }

    pub(crate) fn named(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|resource| resource.key() == key)
    }

    /// Returns the URL from which a browser can load this resource. On GitHub, a `/blob/` URL is an HTML page about the
    /// file. Its `/raw/` form has the same host, so the same `[allow]` entries apply.
    pub(crate) fn source_url(self, url: &str) -> String {
        let url = with_scheme(url);
        let mut parts = Vec::from_iter(url.split('/'));
        if matches!(self, Self::Images | Self::Media)
            && parts.get(5) == Some(&"blob")
            && Origin::of(&url).is_some_and(|origin| origin.is_github())
        {
            parts[5] = "raw";
        }
        parts.join("/")
    }

    fn directive(self) -> &'static str {
        match self {
            Self::Images => "img-src",
            Self::Media => "media-src",
            Self::Frames => "frame-src",
            Self::Scripts => "script-src",
            Self::Styles => "style-src",
            Self::Fonts => "font-src",
            Self::Connections => "connect-src",
        }
    }

    fn noun(self) -> &'static str {
        match self {
            Self::Images => "an image",
            Self::Media => "a video or audio file",
            Self::Frames => "a frame",
            Self::Scripts => "a script",
            Self::Styles => "a style sheet",
            Self::Fonts => "a font",
            Self::Connections => "a response",
        }
    }
}

/// A web origin, which consists of a scheme, a host and a port. It contains no characters that are special in a Content
/// Security Policy.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Origin {
    scheme: &'static str,
    /// The host, in lowercase. A leading `*.` matches any subdomain.
    host: String,
    /// The port; `None` for the scheme's default port.
    port: Option<u16>,
}

impl Origin {
    /// Parses an entry of `[allow]`, such as `example.org`, `*.example.org` or `http://localhost:8080`.
    ///
    /// # Errors
    /// Returns the reason why the entry is invalid.
    pub(crate) fn parse(entry: &str) -> Result<Self, &'static str> {
        let entry = entry.to_ascii_lowercase();
        let (scheme, rest) =
            entry.split_once("://").map_or((None, &*entry), |(scheme, rest)| (Some(scheme), rest));
        let rest = rest.trim_suffix('/');
        if rest.contains(['/', '?', '#']) {
            return Err("it has a path");
        }

        let (host, port) = rest.split_once(':').map_or((rest, None), |(host, port)| (host, Some(port)));
        let name = host.trim_prefix("*.");
        let covers_top_level_domain = name != host && !name.contains('.');
        if host == "*" || covers_top_level_domain || port == Some("") {
            return Err("it would allow too many hosts");
        }

        let is_label = |label: &str| {
            !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        };
        if !name.split('.').all(is_label) {
            return Err("a host name consists of ASCII letters, digits, hyphens and dots");
        }

        let scheme = match scheme {
            // Default to HTTP for local servers, because they rarely have a TLS certificate.
            None if matches!(host, "localhost" | "127.0.0.1") => "http",
            None => "https",
            Some(written) => ["https", "http", "wss", "ws"]
                .into_iter()
                .find(|known| *known == written)
                .ok_or("the scheme must be `https`, `http`, `wss` or `ws`")?,
        };

        let port = port.map(str::parse::<u16>).transpose().map_err(|_| "its port is invalid")?;
        let default = if matches!(scheme, "https" | "wss") { 443 } else { 80 };
        Ok(Self { scheme, host: host.to_owned(), port: port.filter(|port| *port != default) })
    }

    /// Returns the origin of an absolute URL. Returns `None` if the URL is relative or its host can't be written in a
    /// Content Security Policy.
    pub(crate) fn of(url: &str) -> Option<Self> {
        let url = with_scheme(url.trim());
        let (scheme, rest) = url.split_once("://")?;
        // Browsers read a backslash as a slash.
        let authority = rest.split(['/', '\\', '?', '#']).next().filter(|host| !host.contains('*'))?;
        Self::parse(&format!("{scheme}://{authority}")).ok()
    }

    fn is_github(&self) -> bool {
        self.host.trim_start_matches("www.") == "github.com"
    }

    /// Returns the origin to which this one is known to redirect the [source URL](Resource::source_url) for `url`. A
    /// policy must allow both.
    fn redirect(&self, url: &str) -> Option<Self> {
        if !self.is_github() {
            return None;
        }
        let host = match Vec::from_iter(url.split('/').skip(3))[..] {
            ["user-attachments", ..] | [_, _, "assets", ..] => {
                "github-production-user-asset-6210df.s3.amazonaws.com"
            }
            [_, _, "raw" | "blob", ..] => GITHUB_RAW,
            [_, _, "releases", "download", ..] | [_, _, "releases", "latest", "download", ..] => {
                "release-assets.githubusercontent.com"
            }
            [_] => "avatars.githubusercontent.com",
            _ => return None,
        };
        Self::parse(host).ok()
    }

    /// Whether a policy that lists this origin permits a request to `other`.
    fn covers(&self, other: &Self) -> bool {
        let is_host = match self.host.strip_prefix('*') {
            Some(suffix) => other.host.ends_with(suffix),
            None => self.host == other.host,
        };
        // In a Content Security Policy, `http` also matches `https`, and `ws` also matches `wss`.
        let is_scheme = self.scheme == other.scheme || other.scheme.strip_suffix('s') == Some(self.scheme);
        is_host && is_scheme && self.port == other.port
    }

    /// Formats this origin as an entry for `[allow]`, omitting the default `https://` scheme.
    pub(crate) fn entry(&self) -> String {
        let full = self.to_string();
        full.trim_prefix("https://").to_owned()
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}://{}", self.scheme, self.host)?;
        self.port.map_or(Ok(()), |port| write!(formatter, ":{port}"))
    }
}

/// The host to which GitHub redirects a request for a repository's file.
const GITHUB_RAW: &str = "raw.githubusercontent.com";

/// Like [`GITHUB_RAW`], for a file in Git LFS.
const GITHUB_LFS: &str = "media.githubusercontent.com";

/// Adds `https:` to a URL that starts with `//`, which would otherwise not work in a page opened from disk.
pub(crate) fn with_scheme(url: &str) -> String {
    if url.starts_with("//") { format!("https:{url}") } else { url.to_owned() }
}

/// The origins that the site's owner allows for each kind of resource.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct AllowList(BTreeSet<(Resource, Origin)>);

impl AllowList {
    pub(crate) fn insert(&mut self, resource: Resource, origin: Origin) {
        self.0.insert((resource, origin));
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The origins that are allowed for one kind of resource.
    pub(crate) fn origins(&self, resource: Resource) -> impl Iterator<Item = &Origin> {
        self.0.iter().filter(move |(kind, _)| *kind == resource).map(|(_, origin)| origin)
    }

    /// Whether `url` is on a host that is listed for `resource`.
    pub(crate) fn permits(&self, resource: Resource, url: &str) -> bool {
        !self.is_empty()
            && Origin::of(url).is_some_and(|to| self.origins(resource).any(|origin| origin.covers(&to)))
    }

    /// Checks a request to another host, and returns its details if the Content Security Policy would block it.
    /// `trusts_raw_html` is the value of the setting with that name.
    pub(crate) fn blocked(&self, resource: Resource, url: &str, trusts_raw_html: bool) -> Option<Blocked> {
        let origin = Origin::of(url)?;
        let is_trusted = trusts_raw_html
            && origin.scheme == "https"
            && matches!(resource, Resource::Images | Resource::Media | Resource::Frames);
        (!is_trusted && !self.permits(resource, url)).then(|| Blocked {
            resource,
            redirect: origin.redirect(url),
            origin,
        })
    }

    /// Like [`AllowList::blocked`], but checks the host to which `url` is known to redirect.
    pub(crate) fn blocked_redirect(
        &self,
        resource: Resource,
        url: &str,
        trusts_raw_html: bool,
    ) -> Option<Blocked> {
        let target = Origin::of(url)?.redirect(url)?;
        self.blocked(resource, &target.to_string(), trusts_raw_html)
    }

    /// Adds the allowed origins to a Content Security Policy whose `default-src` is `'self'`.
    pub(crate) fn widen(&self, policy: &str) -> String {
        let mut directives: Vec<String> = policy.split("; ").map(str::to_owned).collect();
        for (resource, origin) in &self.0 {
            let name = resource.directive();
            match directives.iter_mut().find(|directive| directive.starts_with(name)) {
                Some(directive) => directive.push_str(&format!(" {origin}")),
                None => directives.push(format!("{name} 'self' {origin}")),
            }
        }
        directives.join("; ")
    }
}

/// A request for an external resource that the Content Security Policy blocks.
#[derive(Debug)]
pub(crate) struct Blocked {
    resource: Resource,
    origin: Origin,
    redirect: Option<Origin>,
}

impl Blocked {
    pub(crate) fn is_image(&self) -> bool {
        self.resource == Resource::Images
    }

    /// Returns the origins that must be allowed for the resource to load.
    pub(crate) fn into_origins(self) -> impl Iterator<Item = Origin> {
        // A file's URL doesn't show whether it is in Git LFS.
        let is_repository_file = self.redirect.as_ref().is_some_and(|target| target.host == GITHUB_RAW);
        let lfs = Origin::parse(GITHUB_LFS).ok().filter(|_| is_repository_file);
        std::iter::once(self.origin).chain(self.redirect).chain(lfs)
    }

    /// Describes the configuration change that would allow the resource.
    pub(crate) fn remedy(&self) -> String {
        let redirect =
            self.redirect.as_ref().map(|target| format!(" and its redirect target \"{}\"", target.entry()));
        let hosts = format!("\"{}\"{}", self.origin.entry(), redirect.unwrap_or_default());
        format!("add {hosts} to `allow.{}` in `site.toml`", self.resource.key())
    }

    /// Returns the diagnostic message. It includes the remedy, because notes are displayed without their hints.
    pub(crate) fn message(&self) -> String {
        format!("{} from another host is not loaded; to allow it, {}", self.resource.noun(), self.remedy())
    }

    /// The key for grouping blocked requests that have the same remedy.
    pub(crate) fn cause(&self) -> String {
        format!("{} from {}", self.resource.key(), self.origin)
    }
}
