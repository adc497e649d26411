//! The definition of an attribute (RFC 7643, 7). Reading, filters and PATCH all go by it.

use serde::Serialize;
use serde_json::{Value, json};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum DataType {
    #[default]
    String,
    Boolean,
    DateTime,
    Binary,
    Reference,
    Complex,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Mutability {
    #[default]
    ReadWrite,
    ReadOnly,
    Immutable,
    /// Only the password, which is accepted and never stored.
    WriteOnly,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Attribute {
    pub(super) name: &'static str,
    pub(super) description: &'static str,
    pub(super) data_type: DataType,
    pub(super) is_list: bool,
    /// Such an attribute names its resource, and so is also unique.
    pub(super) is_required: bool,
    pub(super) is_case_exact: bool,
    pub(super) mutability: Mutability,
    /// The usual values. Others are accepted too.
    pub(super) canonical_values: &'static [&'static str],
    reference_type: Option<&'static str>,
    pub(super) sub_attributes: Vec<Attribute>,
}

impl Attribute {
    pub(super) fn text(name: &'static str, description: &'static str) -> Self {
        Self { name, description, ..Self::default() }
    }

    pub(super) fn of_type(data_type: DataType, name: &'static str, description: &'static str) -> Self {
        let is_case_exact = matches!(data_type, DataType::Binary | DataType::Reference);
        Self { data_type, is_case_exact, ..Self::text(name, description) }
    }

    pub(super) fn reference(name: &'static str, target: &'static str, description: &'static str) -> Self {
        Self { reference_type: Some(target), ..Self::of_type(DataType::Reference, name, description) }
    }

    pub(super) fn complex(name: &'static str, description: &'static str, sub_attributes: Vec<Self>) -> Self {
        Self { sub_attributes, ..Self::of_type(DataType::Complex, name, description) }
    }

    pub(super) fn list(self) -> Self {
        Self { is_list: true, ..self }
    }

    pub(super) fn required(self) -> Self {
        Self { is_required: true, ..self }
    }

    pub(super) fn case_exact(self) -> Self {
        Self { is_case_exact: true, ..self }
    }

    pub(super) fn usually(self, canonical_values: &'static [&'static str]) -> Self {
        Self { canonical_values, ..self }
    }

    /// Sets the mutability of the attribute and of its sub-attributes.
    pub(super) fn with_mutability(self, mutability: Mutability) -> Self {
        let sub_attributes = self.sub_attributes.into_iter().map(|sub| sub.with_mutability(mutability));
        Self { mutability, sub_attributes: sub_attributes.collect(), ..self }
    }

    pub(super) fn read_only(self) -> Self {
        self.with_mutability(Mutability::ReadOnly)
    }

    /// Whether a value from a request is kept.
    pub(super) fn is_stored(&self) -> bool {
        matches!(self.mutability, Mutability::ReadWrite | Mutability::Immutable)
    }

    pub(super) fn sub_attribute(&self, name: &str) -> Option<&Self> {
        self.sub_attributes.iter().find(|sub| sub.name.eq_ignore_ascii_case(name))
    }

    /// Its entry in a schema.
    pub(super) fn definition(&self) -> Value {
        let mut definition = json!({
            "name": self.name,
            "description": self.description,
            "type": self.data_type,
            "multiValued": self.is_list,
            "required": self.is_required,
            "caseExact": self.is_case_exact,
            "mutability": self.mutability,
            "returned": if self.mutability == Mutability::WriteOnly { "never" } else { "default" },
            "uniqueness": if self.is_required { "server" } else { "none" },
        });
        if !self.canonical_values.is_empty() {
            definition["canonicalValues"] = json!(self.canonical_values);
        }
        if let Some(target) = self.reference_type {
            definition["referenceTypes"] = json!([target]);
        }
        if self.data_type == DataType::Complex {
            definition["subAttributes"] = self.sub_attributes.iter().map(Self::definition).collect();
        }
        definition
    }
}
