//! The attributes of users and groups (RFC 7643, 4), and the names by which requests refer to them.

use super::attribute::{Attribute, DataType, Mutability};
use std::sync::LazyLock;

const USER_SCHEMA: &str = "urn:ietf:params:scim:schemas:core:2.0:User";
const GROUP_SCHEMA: &str = "urn:ietf:params:scim:schemas:core:2.0:Group";
pub(super) const ENTERPRISE_SCHEMA: &str = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
const PLACES: &[&str] = &["work", "home", "other"];

/// The attributes that lead from a resource to a value: `name`, then `givenName`.
pub(super) type Path = Vec<&'static Attribute>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ResourceType {
    User,
    Group,
}

impl ResourceType {
    pub(super) const ALL: [Self; 2] = [Self::User, Self::Group];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::User => "User",
            Self::Group => "Group",
        }
    }

    pub(super) fn endpoint(self) -> &'static str {
        match self {
            Self::User => "Users",
            Self::Group => "Groups",
        }
    }

    /// The attribute that no two resources share.
    pub(super) fn unique_name(self) -> &'static str {
        match self {
            Self::User => "userName",
            Self::Group => "displayName",
        }
    }

    /// The attribute that lists memberships, which have a table of their own.
    pub(super) fn memberships(self) -> &'static str {
        match self {
            Self::User => "groups",
            Self::Group => "members",
        }
    }

    /// A whole resource, as one attribute that is named by its schema. An extension is a sub-attribute, named likewise.
    pub(super) fn root(self) -> &'static Attribute {
        static USER: LazyLock<Attribute> = LazyLock::new(user);
        static GROUP: LazyLock<Attribute> = LazyLock::new(group);
        match self {
            Self::User => &USER,
            Self::Group => &GROUP,
        }
    }
}

/// Whether a name starts with a schema's id.
pub(super) fn has_schema(name: &str) -> bool {
    strip_prefix(name, "urn:").is_some()
}

/// Whether it is one of the attributes that all resources have, which no schema lists.
pub(super) fn is_common(attribute: &Attribute) -> bool {
    ["schemas", "id", "externalId", "meta"].contains(&attribute.name)
}

pub(super) fn extensions(root: &'static Attribute) -> impl Iterator<Item = &'static Attribute> {
    root.sub_attributes.iter().filter(|attribute| has_schema(attribute.name))
}

fn strip_prefix<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(prefix.len())?;
    start.eq_ignore_ascii_case(prefix).then_some(rest)
}

/// The path of a name such as `name.givenName`, with or without its schema's id before it. Case is ignored.
pub(super) fn resolve(parent: &'static Attribute, name: &str) -> Option<Path> {
    if let Some(attribute) = parent.sub_attribute(name) {
        return Some(vec![attribute]);
    }
    let within = |schema: &'static Attribute| -> Option<Path> {
        let local = strip_prefix(name, schema.name).and_then(|rest| rest.strip_prefix(':')).unwrap_or(name);
        let mut path = Path::new();
        for part in local.split('.') {
            path.push(path.last().copied().unwrap_or(schema).sub_attribute(part)?);
        }
        Some(path)
    };
    let in_extension = |extension: &'static Attribute| Some([vec![extension], within(extension)?].concat());
    within(parent).or_else(|| extensions(parent).find_map(in_extension))
}

fn resource(schema: &'static str, description: &'static str, own: Vec<Attribute>) -> Attribute {
    let meta = vec![
        Attribute::text("resourceType", "").case_exact(),
        Attribute::of_type(DataType::DateTime, "created", ""),
        Attribute::of_type(DataType::DateTime, "lastModified", ""),
        Attribute::reference("location", "uri", ""),
    ];
    let common = vec![
        Attribute::text("schemas", "").list().read_only(),
        Attribute::text("id", "").case_exact().read_only(),
        Attribute::text("externalId", "").case_exact(),
        Attribute::complex("meta", "", meta).read_only(),
    ];
    Attribute::complex(schema, description, [common, own].concat())
}

fn kind(usual: &'static [&'static str]) -> Attribute {
    Attribute::text("type", "What kind of entry it is.").usually(usual)
}

fn primary() -> Attribute {
    Attribute::of_type(DataType::Boolean, "primary", "Whether this entry is the preferred one.")
}

/// A list whose entries have a value, a label, a type, and a mark for the preferred one.
fn entries(
    name: &'static str,
    description: &'static str,
    value: Attribute,
    usual: &'static [&'static str],
) -> Attribute {
    let display = Attribute::text("display", "A label for the entry.");
    Attribute::complex(name, description, vec![value, display, kind(usual), primary()]).list()
}

fn user() -> Attribute {
    let value = || Attribute::text("value", "The entry itself.");
    let picture = Attribute::reference("value", "external", "The address of the picture.");
    let certificate = Attribute::of_type(DataType::Binary, "value", "The certificate, in DER and base64.");
    let phone_kinds = &["work", "home", "mobile", "fax", "pager", "other"];
    let messenger_kinds = &["aim", "gtalk", "icq", "xmpp", "msn", "skype", "qq", "yahoo"];
    let own = vec![
        Attribute::text("userName", "The name by which the provider knows the user.").required(),
        name(),
        Attribute::text("displayName", "The name that colleagues see."),
        Attribute::text("nickName", "An informal name."),
        Attribute::reference("profileUrl", "external", "The address of a page about the user."),
        Attribute::text("title", "The job title."),
        Attribute::text("userType", "The kind of employment."),
        Attribute::text("preferredLanguage", "The language that the user prefers."),
        Attribute::text("locale", "The region whose formats the user prefers."),
        Attribute::text("timezone", "The name of the user's time zone."),
        Attribute::of_type(
            DataType::Boolean,
            "active",
            "False signs the user out and returns the user's work.",
        ),
        Attribute::text("password", "It is accepted and ignored.").with_mutability(Mutability::WriteOnly),
        entries("emails", "E-mail addresses. The user signs in with the primary one.", value(), PLACES),
        entries("phoneNumbers", "Phone numbers.", value(), phone_kinds),
        entries("ims", "Addresses for instant messages.", value(), messenger_kinds),
        entries("photos", "Pictures of the user.", picture, &["photo", "thumbnail"]),
        addresses(),
        groups(),
        entries("entitlements", "They are stored and have no effect.", value(), &[]),
        entries("roles", "They are stored and have no effect. Groups give roles.", value(), &[]),
        entries("x509Certificates", "The user's certificates.", certificate, &[]),
        enterprise(),
    ];
    resource(USER_SCHEMA, "A person who works in the contact centre.", own)
}

fn name() -> Attribute {
    let parts = vec![
        Attribute::text("formatted", "The whole name."),
        Attribute::text("familyName", "The surname."),
        Attribute::text("givenName", "The first name."),
        Attribute::text("middleName", "Further given names."),
        Attribute::text("honorificPrefix", "A title before the name."),
        Attribute::text("honorificSuffix", "A title after the name."),
    ];
    Attribute::complex("name", "The user's name in its parts.", parts)
}

fn addresses() -> Attribute {
    let parts = vec![
        Attribute::text("formatted", "The whole address."),
        Attribute::text("streetAddress", "The street and number."),
        Attribute::text("locality", "The town."),
        Attribute::text("region", "The state or province."),
        Attribute::text("postalCode", "The postcode."),
        Attribute::text("country", "The country's code."),
        kind(PLACES),
        primary(),
    ];
    Attribute::complex("addresses", "Postal addresses.", parts).list()
}

fn groups() -> Attribute {
    let parts = vec![
        Attribute::text("value", "The group's id.").case_exact(),
        Attribute::reference("$ref", "Group", "The group's address."),
        Attribute::text("display", "The group's name."),
        kind(&["direct"]),
    ];
    Attribute::complex("groups", "The user's groups. Change them through the group.", parts)
        .list()
        .read_only()
}

fn enterprise() -> Attribute {
    let manager = vec![
        Attribute::text("value", "The manager's id.").case_exact(),
        Attribute::reference("$ref", "User", "The manager's address."),
        Attribute::text("displayName", "The manager's name.").read_only(),
    ];
    let parts = vec![
        Attribute::text("employeeNumber", "The user's number at the employer."),
        Attribute::text("costCenter", "The cost centre."),
        Attribute::text("organization", "The organisation."),
        Attribute::text("division", "The division."),
        Attribute::text("department", "The department."),
        Attribute::complex("manager", "The user's manager. It does not make a team lead.", manager),
    ];
    Attribute::complex(ENTERPRISE_SCHEMA, "A user's place in the company.", parts)
}

fn group() -> Attribute {
    let member = vec![
        Attribute::text("value", "The user's id.").case_exact().with_mutability(Mutability::Immutable),
        Attribute::reference("$ref", "User", "The user's address.").with_mutability(Mutability::Immutable),
        kind(&["User"]).with_mutability(Mutability::Immutable),
        Attribute::text("display", "The user's name.").read_only(),
    ];
    let own = vec![
        Attribute::text("displayName", "The name by which mappings refer to the group.").required(),
        Attribute::complex("members", "The users in the group. Groups cannot be members.", member).list(),
    ];
    resource(GROUP_SCHEMA, "A set of users, to whom mappings give roles, teams, queues and skills.", own)
}
