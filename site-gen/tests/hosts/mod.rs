//! Tests the rules and files of hosting services.

mod access_rule_gaps;
mod access_rules;
mod apache;
mod deployment;
mod discarded_rules;
mod headers_and_settings;
mod host_files;
mod redirect_loops;
mod redirect_rules;
