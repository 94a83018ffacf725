//! Tests malicious input, and the content security policy.

mod allowed_hosts;
mod resource_limits;
mod script_injection;
mod symbolic_links;
