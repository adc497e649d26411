//! Generates and checks the tier's part of `docs/reference/access.md`.

use messages::organisation::rights::Right::{self, *};
use messages::organisation::roles::BuiltInRole;
use web_staff::{all_endpoints, cluster_proxy, is_audited};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/access.md");
/// Routes that no table in the code lists, and whether they are audited. All screens share one page.
const ROUTES: &[(&str, &[Right], bool)] = &[
    ("/ /desk /cases /live /history /quality /reports /planning /contacts /people /flows", &[], false),
    ("/admin /schedule /knowledge /api/socket /api/directory/HASH", &[], false),
    ("/api/download/file /api/download/original /api/html", &[UseDesk, ViewConversations], false),
    ("/api/oauth/start", &[ManageTouchpoints], false),
    ("/api/live/socket", &[ViewLive], false),
    ("/api/download/transcript", &[UseDesk, ViewConversations], true),
    ("/api/reports/file", &[ViewOwnReports, ViewReports], true),
    ("/api/download/history", &[ExportConversations], true),
    ("/api/download/set-aside", &[ManageSetAside], true),
    ("/api/download/people", &[ManagePeople], true),
    ("/api/download/queues", &[ManageRouting], true),
    ("/api/download/templates", &[ManageTemplates], true),
    ("/api/download/person /api/download/contacts", &[ManageCustomerData], true),
];

/// Without rights, the request is an app's.
fn row(request: &str, rights: Option<&[Right]>, audited: bool) -> String {
    let may = |role: BuiltInRole| {
        rights.is_some_and(|rights| rights.is_empty() || rights.iter().any(|right| role.rights().has(*right)))
    };
    let roles = [BuiltInRole::Agent, BuiltInRole::Supervisor, BuiltInRole::Administrator].map(may);
    let cells = roles.into_iter().chain([rights.is_none(), audited]);
    let cells: Vec<&str> = cells.map(|yes| if yes { "yes" } else { "–" }).collect();
    let words: Vec<String> =
        rights.unwrap_or_default().iter().map(|right| format!("`{}`", right.word())).collect();
    let needed = if words.is_empty() { "–".to_owned() } else { words.join(" or ") };
    format!("| `{request}` | {} | {needed} |\n", cells.join(" | "))
}

fn table() -> String {
    let mut table = "| request | agent | supervisor | administrator | app | audit log | right |\n".to_owned();
    table += "| --- | --- | --- | --- | --- | --- | --- |\n";
    for (paths, rights, audited) in ROUTES {
        table.extend(paths.split(' ').map(|path| row(&format!("GET {path}"), Some(rights), *audited)));
    }
    table += &row("POST /api/uploads", Some(&[UseDesk, ManageConversations]), false);
    let endpoint =
        |name: &str, rights: &[Right]| row(&format!("POST /api/{name}"), Some(rights), is_audited(name));
    table.extend(all_endpoints().map(|own| endpoint(own.name, own.rights)));
    for (rights, service, methods) in cluster_proxy::METHODS {
        table.extend(methods.split(' ').map(|method| endpoint(&format!("{service}/{method}"), rights)));
    }
    for service in web_services::apps::API.services() {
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

/// A router cannot list its routes, so this reads its source. Paths are compared up to their first variable.
#[test]
fn the_page_names_every_route_and_screen() {
    let (page, source) = (std::fs::read_to_string(PAGE).unwrap(), include_str!("../../src/routes.rs"));
    let first_text = |rest: &'static str| rest.trim_start().strip_prefix('"')?.split(['"', '{']).next();
    let routes = source.split(".route(").skip(1).filter_map(first_text).map(str::to_owned);
    let (screens, _) = source.split_once("const SCREENS").unwrap().1.split_once("\",\n];").unwrap();
    let screens = screens.split('"').skip(1).step_by(2).map(|screen| format!("/{screen}"));
    let paths: Vec<String> = routes.chain(screens).collect();
    assert!(paths.len() > 50);
    let named: Vec<&str> =
        page.split('`').skip(1).step_by(2).filter_map(|code| code.rsplit(' ').next()).collect();
    for path in paths {
        let is_named =
            named.iter().any(|named| *named == path || path.ends_with('/') && named.starts_with(&path));
        assert!(is_named, "say in docs/reference/access.md who may use {path}");
    }
}
