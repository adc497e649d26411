//! Generates and checks the tier's part of `docs/reference/access.md`.

use messages::organisation::rights::Right::*;
use messages::organisation::roles::BuiltInRole;
use web_base::auth::needs::Needs::{self, AnyRight, OneOf, OwnAccount};
use web_staff::{all_endpoints, cluster_proxy, is_audited};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/access.md");
/// Routes that no table in the code lists, and whether they are audited. All screens share one page.
const ROUTES: &[(&str, Needs, bool)] = &[
    ("/ /desk /cases /live /history /quality /reports /planning /contacts /people /flows", OwnAccount, false),
    ("/admin /schedule /knowledge /api/socket /api/directory/HASH", OwnAccount, false),
    ("/api/download/file /api/download/original /api/html", OneOf(&[UseDesk, ViewConversations]), false),
    ("/api/article-pictures/ARTICLE/ID", AnyRight, false),
    ("/api/download/sample-people /api/download/sample-queues /api/download/sample-cases", AnyRight, false),
    ("/api/download/sample-contacts /api/download/sample-templates", AnyRight, false),
    ("/api/recording-audio/CONVERSATION/KIND", OneOf(&[UseDesk, ViewConversations]), false),
    ("/api/download/cases", OneOf(&[ExportConversations]), true),
    ("/api/oauth/start", OneOf(&[ManageTouchpoints]), false),
    ("/api/live/socket", OneOf(&[ViewLive]), false),
    ("/api/download/transcript", OneOf(&[UseDesk, ViewConversations]), true),
    ("/api/reports/file", OneOf(&[ViewOwnReports, ViewReports]), true),
    ("/api/download/history", OneOf(&[ExportConversations]), true),
    ("/api/download/audit-log", OneOf(&[ViewAuditLog]), true),
    ("/api/download/set-aside", OneOf(&[ManageSetAside]), true),
    ("/api/download/people", OneOf(&[ManagePeople]), true),
    ("/api/download/queues", OneOf(&[ManageRouting]), true),
    ("/api/download/templates", OneOf(&[ManageTemplates]), true),
    ("/api/download/person /api/download/contacts", OneOf(&[ManageCustomerData]), true),
];

/// Without needs, the request is an app's.
fn row(request: &str, needs: Option<Needs>, audited: bool) -> String {
    let may = |role: BuiltInRole| match needs {
        Some(OneOf(rights)) => rights.iter().any(|right| role.rights().has(*right)),
        Some(AnyRight | OwnAccount) => true,
        None => false,
    };
    let roles = [BuiltInRole::Agent, BuiltInRole::Supervisor, BuiltInRole::Administrator].map(may);
    let cells = roles.into_iter().chain([needs.is_none(), audited]);
    let cells: Vec<&str> = cells.map(|yes| if yes { "yes" } else { "–" }).collect();
    let needed = match needs {
        Some(OneOf(rights)) => {
            Vec::from_iter(rights.iter().map(|right| format!("`{}`", right.word()))).join(" or ")
        }
        Some(AnyRight) => "any".to_owned(),
        Some(OwnAccount) | None => "–".to_owned(),
    };
    format!("| `{request}` | {} | {needed} |\n", cells.join(" | "))
}

fn table() -> String {
    let mut table = "| request | agent | supervisor | administrator | app | audit log | right |\n".to_owned();
    table += "| --- | --- | --- | --- | --- | --- | --- |\n";
    for (paths, needs, audited) in ROUTES {
        table.extend(paths.split(' ').map(|path| row(&format!("GET {path}"), Some(*needs), *audited)));
    }
    table += &row("POST /api/uploads", Some(OneOf(&[UseDesk, ManageConversations])), false);
    let endpoint = |name: &str, needs| row(&format!("POST /api/{name}"), Some(needs), is_audited(name));
    table.extend(all_endpoints().map(|own| endpoint(own.name, own.needs)));
    for (rights, service, methods) in cluster_proxy::METHODS {
        table
            .extend(methods.split(' ').map(|method| endpoint(&format!("{service}/{method}"), OneOf(rights))));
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
