// Short names for the server's types of reports.

type ReportLibrary = Api.Calls["reports/library"]["answer"];
type ReportChoices = Api.Calls["reports/choices"]["answer"];
type ReportResults = Api.Calls["reports/ask"]["answer"];
type ReportResult = ReportResults["results"][number];
type AnsweredReport = Extract<ReportResult, { answer: unknown }>;
type SavedReport = ReportLibrary["saved"][number];
type ReportSchedule = ReportLibrary["schedules"][number];
type ReportContent = SavedReport["content"];
type ReportTile = Extract<ReportContent, { kind: "dashboard" }>["tiles"][number];
type OneReport = ReportTile["report"];
type Dimension = Api.ReportDimension;
type Measure = Api.ReportMeasure;
type ReportFilter = Api.ReportFilter;

/** A default or a saved report. */
interface ReportEntry {
  id: string;
  name: string;
  about: string;
  span: Api.ReportSpan;
  /** Empty for the reader's. */
  zone: string;
  content: ReportContent;
  saved?: SavedReport;
}

/** What the bar has chosen. */
interface ReportSelection {
  span: Api.ReportSpan;
  /** Days of the calendar, instead of the span. */
  period: Api.ReportPeriod | null;
  zone: string;
  /** Null leaves each report its own. */
  time: Api.ReportTime | null;
  filters: ReportFilter[];
}

/** One value of an answer, as the question for its rows. */
interface ReportFigure {
  measure: Measure;
  period: Api.ReportPeriod;
  time: Api.ReportTime;
  filters: ReportFilter[];
  value: number;
}
