//! A `public/` folder inside the content, whose files are published at the root of the site.

use bytes::Bytes;

use crate::site::Site;
use crate::site::urls::redirects::TakenUrls;

pub(super) const PUBLIC: &str = "public/";

impl Site {
    /// Adds the files in `public/` at the site's root, so that links can find them. Files named `index.html` are added
    /// later, once the URLs of the pages are known.
    pub(in crate::site) fn publish_public_folder(&mut self) {
        for (url, bytes) in self.public_folder().into_iter().filter(|(url, _)| !url.ends_with("index.html")) {
            // A host file may already have been added at this URL.
            if *self.files.entry(url.clone()).or_insert_with(|| bytes.clone()) == bytes {
                self.publication.public_files.insert(url);
            }
        }
    }

    /// Publishes each `index.html` in `public/` at the site's root if its URL is unused. Then removes the originals of
    /// the files published at the root, unless a page refers to them under `public/`.
    pub(in crate::site) fn finish_public_folder(&mut self) {
        let mut taken = TakenUrls::of(self);
        for (url, bytes) in self.public_folder() {
            if url.ends_with("index.html") && taken.claim(&url) {
                self.files.insert(url.clone(), bytes);
                self.publication.public_files.insert(url);
            }
        }
        let at_root = self.publication.public_files.clone();
        self.drop_unlinked_files(|_, path| {
            path.strip_prefix(PUBLIC).is_some_and(|url| at_root.contains(url))
        });
    }

    /// Returns the URL at which the content file at `path` is published, which differs from `path` if the file is in
    /// `public/` or was moved.
    pub(in crate::site) fn file_url<'a>(&'a self, path: &'a str) -> &'a str {
        let url = path
            .strip_prefix(PUBLIC)
            .filter(|url| self.publication.public_files.contains(*url))
            .unwrap_or(path);
        self.urls.moved_files.get(url).map_or(url, String::as_str)
    }

    /// Returns the contents of each file in `public/`, with the file's URL at the site's root.
    fn public_folder(&self) -> Vec<(String, Bytes)> {
        let files = self.files.iter();
        files
            .filter_map(|(path, bytes)| Some((path.strip_prefix(PUBLIC)?.to_owned(), bytes.clone())))
            .collect()
    }
}
