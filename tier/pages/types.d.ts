// The pages' own types. Those of the server are generated, in api.d.ts and cluster.d.ts.

type Fields = Record<string, string>;
/** A request to the cluster, or the values of a form. */
// biome-ignore lint/suspicious/noExplicitAny: the .proto files and the form's fields give the shape
type Json = any;
type Child = Node | string | number | false | null | undefined | Child[];
type Choice = [value: string, label: string];
/** The forms of a text that depends on `{count}`. */
type PluralText = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };
/** Another language's version of an English file. It may need plural forms where English does not. */
type Translation<English> = Record<keyof English, string | PluralText>;
type TextKey =
  | keyof typeof import("./texts/en/admin.js").staff
  | keyof typeof import("./texts/en/audit.js").staff
  | keyof typeof import("./texts/en/flows/bots.js").staff
  | keyof typeof import("./texts/en/cases.js").staff
  | keyof typeof import("./texts/en/common.js").staff
  | keyof typeof import("./texts/en/automations/connections.js").staff
  | keyof typeof import("./texts/en/customers.js").staff
  | keyof typeof import("./texts/en/desk.js").staff
  | keyof typeof import("./texts/en/health.js").staff
  | keyof typeof import("./texts/en/history.js").staff
  | keyof typeof import("./texts/en/imports.js").staff
  | keyof typeof import("./texts/en/live.js").staff
  | keyof typeof import("./texts/en/messages/mail-editor.js").staff
  | keyof typeof import("./texts/en/organisation/administration.js").staff
  | keyof typeof import("./texts/en/organisation/pictures.js").staff
  | keyof typeof import("./texts/en/organisation/holdings.js").staff
  | keyof typeof import("./texts/en/organisation/provisioning.js").staff
  | keyof typeof import("./texts/en/organisation/quality.js").staff
  | keyof typeof import("./texts/en/organisation/rights.js").staff
  | keyof typeof import("./texts/en/organisation/second-factor.js").staff
  | keyof typeof import("./texts/en/knowledge/articles.js").staff
  | keyof typeof import("./texts/en/knowledge/assistance.js").staff
  | keyof typeof import("./texts/en/knowledge/help-centre.js").staff
  | keyof typeof import("./texts/en/knowledge/import.js").staff
  | keyof typeof import("./texts/en/knowledge/measures.js").staff
  | keyof typeof import("./texts/en/knowledge/missing.js").staff
  | keyof typeof import("./texts/en/knowledge/replay.js").staff
  | keyof typeof import("./texts/en/knowledge/settings.js").staff
  | keyof typeof import("./texts/en/knowledge/support.js").staff
  | keyof typeof import("./texts/en/knowledge/tabs.js").staff
  | keyof typeof import("./texts/en/calls/conference.js").staff
  | keyof typeof import("./texts/en/calls/phone.js").staff
  | keyof typeof import("./texts/en/calls/prompts.js").staff
  | keyof typeof import("./texts/en/calls/recordings.js").staff
  | keyof typeof import("./texts/en/planning/adherence.js").staff
  | keyof typeof import("./texts/en/planning/forecasts.js").staff
  | keyof typeof import("./texts/en/planning/planning.js").staff
  | keyof typeof import("./texts/en/planning/my-week.js").staff
  | keyof typeof import("./texts/en/planning/requests.js").staff
  | keyof typeof import("./texts/en/planning/staffing.js").staff
  | keyof typeof import("./texts/en/planning/weeks.js").staff
  | keyof typeof import("./texts/en/planning/violations.js").staff
  | keyof typeof import("./texts/en/planning/contracts.js").staff
  | keyof typeof import("./texts/en/planning/schedules.js").staff
  | keyof typeof import("./texts/en/planning/what-if.js").staff
  | keyof typeof import("./texts/en/reports/charts.js").staff
  | keyof typeof import("./texts/en/reports/reports.js").staff
  | keyof typeof import("./texts/en/references.js").staff
  | keyof typeof import("./texts/en/settings.js").staff
  | keyof typeof import("./texts/en/organisation/sign-in.js").staff
  | keyof typeof import("./texts/en/touchpoints.js").staff;
type FlowTextKey =
  | TextKey
  | keyof typeof import("./texts/en/flows/editor.js").flows
  | keyof typeof import("./texts/en/flows/speech.js").flows
  | keyof typeof import("./texts/en/flows/content.js").flows;

type Address = Api.Address;
type Card = Api.Card;
type Contact = Api.Contact;
type Details = Api.Details;
type Directory = Api.Directory;
type Domain = Api.Domain;
type Message = Api.Message;
type Offer = Api.Offer;
type Page = Api.Page;
type Refusal = Api.Refusal;
type Resource = Api.Resource;
type Summary = Api.Summary;
type Template = Api.Template;
type Unattached = Api.Unattached;
type User = Api.User;
type Match = Api.Found;
type DeskState = Api.DeskView & { status: string; at: number };
type ThreadNews = Api.ThreadView & { problem?: Refusal };

/** A request, in which the server gives missing fields their defaults. */
type Sparse<T> = T extends unknown[] ? T : T extends object ? { [K in keyof T]?: Sparse<T[K]> } : T;
/** A method of the cluster, such as `Admin/GetDomain`. */
type ClusterMethod = keyof Cluster.Responses;
/** The names of one service's methods, such as `GetDomain`. */
type MethodOf<Service extends string, All = ClusterMethod> = All extends `${Service}/${infer Name}` ? Name : never;
/** A row of one of the cluster's lists. It always has its settings. */
type ListRow<Row> = Row & Required<Pick<Row, keyof Row & ("settings" | "schedule")>> & { id: string; name: string };
interface ListRows {
  Agents: Resource;
  Queues: ListRow<Cluster.Responses["Admin/ListQueues"]["queues"][number]>;
  Schedules: ListRow<Cluster.Responses["Admin/ListSchedules"]["schedules"][number]>;
  Touchpoints: ListRow<Cluster.Responses["Admin/ListTouchpoints"]["touchpoints"][number]>;
}
/** The stored values that a form started with. A save is refused if they have changed since. */
type FromForm = { original?: object };

type StaffCall = <Name extends keyof Api.Calls | ClusterMethod>(
  name: Name,
  input?: Name extends keyof Api.Calls ? Sparse<Api.Calls[Name]["request"]> & FromForm : Json,
) => Promise<Name extends keyof Api.Calls ? Api.Calls[Name]["answer"] : Cluster.Responses[Name & ClusterMethod]>;

/** A message on its way. */
interface Outgoing {
  id: string;
  text: string;
  files?: File[];
  upload?: import("./lib/messages/upload.js").Upload;
  /** Its files, from before a reload. Without tokens they are lost. */
  former?: { names: string; tokens: string[] };
  conversation?: string;
  note?: boolean;
  /** The users whom a note names. */
  mentions?: string[];
  form?: Fields;
  letter?: Api.StaffMessage["letter"];
  template?: Api.FilledTemplate;
  /** What the agent wrote, if the text is its translation. */
  before_translation?: string;
  /** What the server does with the case after storing it. */
  afterwards?: Sparse<Api.AfterReply>;
  /** It marks a note that began as a model's summary. */
  summarised_change?: number;
  /** It waits for this after its files are uploaded, and is not sent on `false`. A reload ends the wait. */
  mayLeave?: Promise<boolean>;
}

interface Field {
  name: string;
  label: string;
  /** A select's choices, if they may change: `refresh` reads them again. */
  current?: () => Choice[];
  type?:
    | "text"
    | "email"
    | "tel"
    | "password"
    | "search"
    | "number"
    | "date"
    | "time"
    | "color"
    | "file"
    | "duration"
    | "checkbox"
    | "select"
    | "several"
    | "lines"
    | "textarea"
    | "rows";
  /** It only shows further fields, so changing it leaves nothing to save. */
  onlyUnfolds?: boolean;
  /** A control of its own, instead of a type. */
  control?: (field: Field, value: Json) => import("./lib/form.js").Control;
  /** The values that a change of this field writes into others. */
  fills?: (values: Json, former: Json) => Json;
  hint?: string;
  /** A line below the field, for values that are valid but may be a mistake. */
  remark?: (values: Json) => string;
  required?: boolean;
  min?: number;
  max?: number;
  autocomplete?: string;
  /** The endings of a file. */
  endings?: string[];
  placeholder?: string;
  choices?: Choice[];
  /** The label of the button that adds one of its rows. */
  addLabel?: string;
  /** The fields of each row. */
  fields?: Field[];
  /** Shows the field only for some values of the others. */
  when?: (values: Json) => boolean;
}

type Flow = Api.Flow;
type Step = Api.FlowStep;
type StoredFlow = Api.Calls["flows/get"]["answer"];
type FlowNames = Api.Calls["flows/names"]["answer"];
type FlowEditor = import("./flows/editor.js").Editor;

/** The content of a tab beside a flow's graph. */
interface FlowPanel {
  element: HTMLElement;
  /** Follows each change of the draft and of its review. */
  refresh?(): void;
  /** The control that takes the focus. */
  first?(): Element | null;
}

/** A screen fills its element; the signal ends its timers and listeners. */
type View = (element: HTMLElement, path: string[], signal: AbortSignal) => void | Promise<void>;
