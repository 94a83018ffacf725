//! Finds the hosts that a project deploys to, and reports the access rules that they ignore.

use std::collections::BTreeSet;

use super::access::{AccessRules, Audiences, RULE};
use super::netlify::Reader;
use super::rules::{List, Rule, leads_to_sign_in};
use super::{DEPLOYMENT, HostFile};
use crate::Diagnostic;

/// A host, and the evidence that a project deploys to it.
pub(crate) struct Host {
    name: &'static str,
    /// The files at a project's root that configure it.
    pub(crate) files: &'static [&'static str],
    /// The actions and commands with which a CI job deploys to it.
    commands: &'static [&'static str],
    /// Whether it enforces a rule, according to its documentation.
    enforces: fn(&Rule<'_>) -> bool,
}

pub(crate) const HOSTS: [Host; 10] = [
    Host {
        name: "GitHub Pages",
        files: &[],
        commands: &[
            "/deploy-pages@",
            "/actions-gh-pages@",
            "/github-pages-deploy-action@",
            " gh-deploy",
            "ghp-import",
        ],
        enforces: |_| false,
    },
    Host { name: "GitLab Pages", files: &[], commands: &["\npages:", " pages: true"], enforces: |_| false },
    Host {
        name: "Netlify",
        files: &["netlify.toml"],
        commands: &["netlify"],
        enforces: |rule| matches!(rule.list, List::Netlify | List::Passwords),
    },
    Host {
        name: "Cloudflare",
        files: &["wrangler.toml", "wrangler.json", "wrangler.jsonc"],
        commands: &["wrangler", "cloudflare/pages-action"],
        enforces: |rule| rule.file.url == "_redirects" && rule.redirect().is_some(),
    },
    Host {
        name: "Vercel",
        files: &["vercel.json"],
        commands: &["vercel"],
        enforces: |rule| rule.list == List::Vercel,
    },
    Host {
        name: "Azure Static Web Apps",
        files: &[],
        commands: &["static-web-apps-deploy", "swa deploy"],
        enforces: |rule| rule.list == List::Azure,
    },
    Host {
        name: "Firebase Hosting",
        files: &["firebase.json"],
        commands: &["firebase deploy", "action-hosting-deploy"],
        enforces: |_| false,
    },
    Host {
        name: "Read the Docs",
        files: &[".readthedocs.yaml", ".readthedocs.yml"],
        commands: &[],
        enforces: |_| false,
    },
    Host { name: "Amazon S3", files: &[], commands: &["aws s3 sync"], enforces: |_| false },
    Host {
        name: "a server",
        files: &[],
        commands: &["rsync ", "scp ", "lftp ", "sftp ", "FTP-Deploy", "ssh-deploy"],
        enforces: |rule| rule.file.url.ends_with(".htaccess"),
    },
];

impl Host {
    /// Whether a configuration or a CI file shows that its project deploys to this host.
    pub(crate) fn is_named_by(&self, file: &HostFile) -> bool {
        let name = file.path.rsplit(['/', '\\']).next().unwrap_or_default();
        if HOSTS.iter().any(|host| host.files.contains(&name)) {
            return self.files.contains(&name);
        }
        let lines = file.text.lines().filter(|line| !line.trim_start().starts_with('#'));
        let code = String::from_iter(lines.flat_map(|line| ["\n", line]));
        self.commands.iter().any(|command| code.contains(command))
    }
}

/// Returns the host that reads a project's `_redirects`.
pub(super) fn redirects_reader(files: &[HostFile]) -> Reader {
    let deploys_to = |name: &str| {
        let mut evidence = files.iter().filter(|file| file.url == DEPLOYMENT);
        evidence.any(|file| HOSTS.iter().any(|host| host.name == name && host.is_named_by(file)))
    };

    if files.iter().any(|file| file.url == "netlify.toml") {
        Reader::Netlify
    } else if deploys_to("Cloudflare") && !deploys_to("Netlify") {
        Reader::Cloudflare
    } else {
        Reader::Either
    }
}

/// Reports the first rule in each of the host's files that restricts a page, but that a host of the project ignores. It
/// is an error if all of them do. `needs` has the audiences of each page.
pub(super) fn ignored_rules(
    access: &AccessRules<'_>,
    needs: &[Audiences<'_>],
    files: &[HostFile],
) -> Vec<Diagnostic> {
    let evidence = files.iter().filter(|file| file.url == DEPLOYMENT);
    let deployments =
        Vec::from_iter(evidence.flat_map(|file| {
            HOSTS.iter().filter(|host| host.is_named_by(file)).map(move |host| (file, host))
        }));
    let used = BTreeSet::from_iter(needs.iter().flat_map(Audiences::values));

    let mut problems = Vec::new();
    let mut reported = BTreeSet::new();
    for (position, rule) in access.rules.all.iter().enumerate() {
        // Any other host serves `_headers` as a file, or sends the password as a header.
        let has_password = rule.list == List::Passwords && rule.file.url == "_headers";
        let is_move = rule.redirect().is_some_and(|it| !leads_to_sign_in(&it.target, it.status));
        if !rule.file.is_deployed || !has_password && (is_move || !used.contains(&position)) {
            continue;
        }

        let ignoring = Vec::from_iter(deployments.iter().filter(|(_, host)| !(host.enforces)(rule)));
        let Some((file, host)) = ignoring.first() else { continue };
        if !reported.insert(&rule.file.path) {
            continue;
        }

        let effect = if has_password { ", and would disclose its password" } else { "" };
        let message = format!(
            "`{}` deploys to {}, which ignores the access rule for `{}`{effect}",
            file.path, host.name, rule.name
        );
        let paths = BTreeSet::from_iter(ignoring.iter().map(|(file, _)| format!("`{}`", file.path)));
        let hint = format!(
            "if you use another host, remove {}; otherwise, remove the rule, and list its pages in `[withhold]`",
            Vec::from_iter(paths).join(" and ")
        );
        // With another host, that file may be for something else, or be an unused workflow from `site-gen init`.
        let error = rule.error(RULE, message).hint(hint);
        problems.push(if ignoring.len() == deployments.len() { error } else { error.note() });
    }
    problems
}
