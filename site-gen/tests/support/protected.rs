//! A site with a protected folder, and an assertion that its text stays in that folder.

use super::site_on_disk::Written;

pub(crate) const NATIVE: [(&str, &str); 4] = [
    ("site.toml", "base_url = 'https://example.org/'\nnavigation.list_children = true"),
    ("content/index.md", "# Home\n\nzzpublic [Staff](staff/index.md)"),
    ("content/staff/index.md", "# Staff\n\nzzsecret [Pay](pay.md)"),
    ("content/staff/pay.md", "# Pay\n\nzzsecret"),
];

#[track_caller]
pub(crate) fn assert_confined(site: &Written, folder: &str) {
    let files = site.files_with("zzsecret");
    assert!(
        !files.is_empty() && files.iter().all(|file| file.starts_with(folder)),
        "{files:?} {:#?}",
        site.report
    );
    assert!(site.files_with("zzpublic").contains(&"llms-full.txt"));
}
