//! The columns of each kind of file, by their titles in English and Spanish.

use super::errors;
use crate::imports::{Kind, Options};
use messages::staff::people::fold;
use serde::{Deserialize, Serialize};
use std::collections::{HashMap, HashSet};
use web_base::Result;

/// Before the name of a contact's or a case's field in a title.
pub(in crate::imports) const FIELD_PREFIX: &str = "field:";

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "ImportColumn")]
pub enum Column {
    Name,
    FirstName,
    LastName,
    Email,
    Role,
    Queues,
    Phone,
    /// A customer's or a case's id in another system.
    Id,
    /// Our id of a contact.
    Contact,
    Link,
    Field(String),
    Collection,
    Channel,
    Language,
    Text,
    Company,
    Subject,
    State,
    Created,
    Updated,
    Owner,
    Priority,
    Mailbox,
    Sent,
    /// Whether a message is the customer's, an agent's or a note.
    Author,
    AuthorName,
    MessageId,
    Team,
    /// The teams that a person leads.
    LeadOf,
    Skills,
    Capacity,
    TargetPercent,
    TargetSeconds,
    Dispositions,
    DispositionRequired,
    WrapUpSeconds,
}

/// The columns that the user has chosen, by their titles. `None` leaves one out.
pub type Assigned = HashMap<String, Option<Column>>;

/// Columns with their titles, as [`word_of`] gives them.
type Titles = &'static [(Column, &'static str)];

const OF_ANYONE: Titles = &[
    (
        Column::Name,
        "name fullname displayname contactname customername agentname nombre nombrecompleto nombreyapellidos",
    ),
    (Column::FirstName, "firstname givenname nombredepila"),
    (Column::LastName, "lastname surname familyname apellido apellidos primerapellido segundoapellido"),
    (
        Column::Email,
        "email emails mail emailaddress emailvalue email1value workemail \
         correo correos correoelectronico direcciondecorreo direcciondecorreoelectronico",
    ),
];
const OF_PEOPLE: Titles = &[
    (Column::Role, "role rol perfil"),
    (Column::Queues, "queues queue colas cola"),
    (Column::Phone, "phone phonenumber phonevalue telephone extension ext telefono"),
    (Column::Team, "team teamname equipo nombredelequipo"),
    (Column::LeadOf, "leadof leaderof teamleadof teamsled responsablede liderde jefede lidera"),
    (Column::Skills, "skills skill habilidades habilidad competencias competencia aptitudes"),
    (Column::Capacity, "capacity capacitypoints capacidad puntosdecapacidad"),
];
const OF_QUEUES: Titles = &[
    (Column::Name, "name queue queuename nombre cola nombredelacola"),
    (
        Column::TargetPercent,
        "targetpercent targetpercentage target percent servicelevel servicetarget \
         objetivo porcentaje porcentajeobjetivo porcentajedelobjetivo objetivoporcentaje niveldeservicio \
         objetivodeniveldeservicio",
    ),
    (
        Column::TargetSeconds,
        "targetseconds targets targettime seconds within withinseconds \
         segundos segundosobjetivo segundosdelobjetivo objetivosegundos objetivos tiempoobjetivo atendidasen",
    ),
    (Column::Dispositions, "dispositions wrapupcodes outcomes tipificaciones resultados"),
    (
        Column::DispositionRequired,
        "dispositionrequired requiredisposition required tipificacionobligatoria resultadoobligatorio obligatoria obligatorio",
    ),
    (
        Column::WrapUpSeconds,
        "wrapupseconds wrapup wrapups wrapuptime acw segundosdecierre tiempodecierre cierre cierresegundos",
    ),
];
const OF_CONTACTS: Titles = &[
    (
        Column::Phone,
        "phone phones phonevalue phonenumber telephone tel mobile mobilephone mobilenumber cellphone homephone workphone \
         businessphone telefono telefonos numerodetelefono movil telefonomovil celular",
    ),
    (
        Column::Id,
        "id customerid externalid customernumber idcliente iddecliente iddelcliente numerodecliente",
    ),
    (Column::Contact, "centralitaid"),
    (Column::Link, "link url enlace"),
    // A plain `company` has always been an unknown column, which an import may keep as a field.
    (Column::Company, "companyname nombredeempresa nombredelaempresa"),
];
const OF_CASES: Titles = &[
    (Column::Id, "id caseid ticketid externalid casenumber ticketnumber idcaso iddelcaso"),
    (Column::Subject, "subject title asunto titulo"),
    (Column::State, "state status estado"),
    (Column::Name, "requester requestername customer cliente solicitante"),
    (Column::Email, "requesteremail customeremail contactemail correodelcliente"),
    (Column::Phone, "phone requesterphone customerphone telefono telefonodelcliente"),
    (Column::Created, "created createdat createddate createdtime creado fechadecreacion"),
    (Column::Updated, "updated updatedat solvedat closedat actualizado"),
    (Column::Queues, "queue group cola grupo"),
    (Column::Owner, "owner assignee agent responsable propietario agente"),
    (Column::Priority, "priority prioridad"),
    (Column::Mailbox, "mailbox buzon"),
    (Column::Sent, "sent sentat date enviado fecha"),
    (Column::Author, "author autor"),
    (Column::AuthorName, "authorname nombredelautor"),
    (Column::Text, "text body message comment description texto mensaje comentario descripcion"),
    (Column::MessageId, "messageid"),
];
const OF_TEMPLATES: Titles = &[
    (Column::Name, "name title template shortcode nombre titulo plantilla"),
    (Column::Collection, "collection folder category coleccion carpeta categoria"),
    (Column::Channel, "channel canal"),
    (Column::Language, "language lang locale idioma lengua"),
    (Column::Text, "text content body message texto contenido mensaje"),
];

impl Column {
    fn of(kind: Kind, title: &str) -> Option<Self> {
        let tables: &[Titles] = match kind {
            Kind::People => &[OF_ANYONE, OF_PEOPLE],
            Kind::Contacts => &[OF_ANYONE, OF_CONTACTS],
            Kind::Templates => &[OF_TEMPLATES],
            Kind::Cases => &[OF_ANYONE, OF_CASES],
            Kind::Queues => &[OF_QUEUES],
        };
        if let Some((prefix, name)) = title.split_at_checked(FIELD_PREFIX.len())
            && prefix.eq_ignore_ascii_case(FIELD_PREFIX)
        {
            let has_fields = matches!(kind, Kind::Contacts | Kind::Cases);
            return (has_fields && !name.is_empty()).then(|| Self::Field(name.trim().to_owned()));
        }
        let word = word_of(title);
        // The number may be within the title, as in `Phone 1 - Value` and `E-mail 2 Address`.
        let unnumbered = word.replace(|c: char| c.is_ascii_digit(), "");
        let (column, _) = tables.iter().copied().flatten().find(|(column, titles)| {
            let wanted = if column.may_repeat(kind) { &unnumbered } else { &word };
            titles.split(' ').any(|title| title == wanted)
        })?;
        Some(column.clone())
    }

    fn may_repeat(&self, kind: Kind) -> bool {
        matches!(self, Self::Phone | Self::LastName | Self::Skills)
            || *self == Self::Queues && kind == Kind::People
            || *self == Self::Email && kind == Kind::Contacts
    }
}

/// A title or a choice without its case, accents, spaces and punctuation.
pub(in crate::imports) fn word_of(text: &str) -> String {
    fold(text).replace(|c: char| !c.is_alphanumeric(), "")
}

/// The number of different known columns; 0 unless those that the kind needs are among them.
pub(super) fn count_known(kind: Kind, assigned: &Assigned, titles: &[String]) -> usize {
    let column = |title: &String| assigned.get(title).cloned().unwrap_or_else(|| Column::of(kind, title));
    let known: HashSet<Column> = titles.iter().filter_map(column).collect();
    let has = |column: Column| known.contains(&column);
    let suffices = match kind {
        Kind::People => has(Column::Email),
        Kind::Contacts => has(Column::Email) || has(Column::Phone) || has(Column::Id) || has(Column::Contact),
        Kind::Templates => has(Column::Name) && has(Column::Text),
        Kind::Cases => has(Column::Id) && has(Column::Email) && has(Column::State),
        Kind::Queues => has(Column::Name),
    };
    if suffices { known.len() } else { 0 }
}

/// The column of a title; `None` for one that is left out.
pub(super) fn of_title(kind: Kind, options: Options, assigned: &Assigned, title: &str) -> Option<Column> {
    if let Some(chosen) = assigned.get(title) {
        return chosen.clone();
    }
    let is_kept = kind == Kind::Contacts && options.keep_columns && !title.is_empty();
    Column::of(kind, title).or_else(|| is_kept.then(|| Column::Field(title.to_owned())))
}

/// The column of each title. Refuses two titles of a column that cannot repeat.
pub(super) fn named(
    kind: Kind,
    options: Options,
    assigned: &Assigned,
    titles: &[String],
) -> Result<Vec<Option<Column>>> {
    let mut columns: Vec<Option<Column>> = Vec::new();
    for title in titles {
        let column = of_title(kind, options, assigned, title);
        if column.as_ref().is_some_and(|column| !column.may_repeat(kind))
            && let Some(first) = columns.iter().position(|other| *other == column)
        {
            return Err(errors::same_columns(&titles[first], title));
        }
        columns.push(column);
    }
    Ok(columns)
}
