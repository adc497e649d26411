//! Generates and checks the tier's part of `docs/reference/access.md`.

use super::settings::audit;
use super::{ENDPOINTS, cluster_proxy};
use messages::staff::users::Role;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/access.md");
/// Routes that no table in the code lists, and whether they are audited. All screens share one page.
const ROUTES: &[(&str, Role, bool)] = &[
    (
        "/ /desk /live /history /reports /contacts /admin /api/socket /api/download/file /api/download/original /api/html",
        Role::Agent,
        false,
    ),
    ("/api/oauth/start", Role::Administrator, false),
    ("/api/live/socket", Role::Supervisor, false),
    ("/api/download/transcript /api/reports/file", Role::Agent, true),
    ("/api/download/history /api/download/set-aside", Role::Supervisor, true),
    ("/api/download/person", Role::Administrator, true),
];

/// Without a role, the request is an app's.
fn row(request: &str, least: Option<Role>, audited: bool) -> String {
    let may = |role| least.is_some_and(|least| role >= least);
    let cells = [may(Role::Agent), may(Role::Supervisor), may(Role::Administrator), least.is_none(), audited];
    format!("| `{request}` | {} |\n", cells.map(|yes| if yes { "yes" } else { "–" }).join(" | "))
}

fn table() -> String {
    let mut table = "| request | agent | supervisor | administrator | app | audit log |\n".to_owned();
    table += "| --- | --- | --- | --- | --- | --- |\n";
    for (paths, role, audited) in ROUTES {
        table.extend(paths.split(' ').map(|path| row(&format!("GET {path}"), Some(*role), *audited)));
    }
    table += &row("POST /api/uploads", Some(Role::Agent), false);
    let endpoint =
        |name: &str, role: &Role| row(&format!("POST /api/{name}"), Some(*role), audit::covers(name));
    table.extend(ENDPOINTS.iter().map(|own| endpoint(own.name, &own.role)));
    for (role, service, methods) in cluster_proxy::METHODS {
        table.extend(methods.split(' ').map(|method| endpoint(&format!("{service}/{method}"), role)));
    }
    for service in crate::apps::API.services() {
        table.extend(
            service.methods().map(|method| row(&format!("POST /apps/v1/{}", method.name()), None, false)),
        );
    }
    table
}

#[test]
fn the_documented_table_is_that_of_the_code() {
    let page = std::fs::read_to_string(PAGE).unwrap();
    let (before, rest) = page.split_once("<!-- web -->\n").unwrap();
    let (documented, after) = rest.split_once("<!-- /web -->").unwrap();
    if std::env::var_os("CENTRALITA_WRITE_DOCS").is_some() {
        return std::fs::write(PAGE, format!("{before}<!-- web -->\n{}<!-- /web -->{after}", table()))
            .unwrap();
    }
    assert_eq!(documented, table(), "run this test with CENTRALITA_WRITE_DOCS=1");
}
