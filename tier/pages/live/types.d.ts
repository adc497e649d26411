// The live view's own types.

/** The server's snapshot of the domain, as far as this page has it. Its tables are by their rows' keys. */
type LivePicture = { [Name in LiveTableName]: Map<string, LiveRow<Name>> } & {
  status: Api.LiveStatus;
  outline: Api.LiveOutline;
  list_problem: Refusal | null;
};
type LiveTableName = Exclude<keyof Api.LiveChanges, "status" | "outline" | "list_problem">;
type LiveRow<Name extends LiveTableName> = NonNullable<NonNullable<Api.LiveChanges[Name]>[string]>;

/** The filter in the address. An empty part allows all. */
type LiveFilter = Record<"search" | "queue" | "team" | "channel" | "agent" | "tag" | "waiting" | "period", string>;

/** 0 is fine, 1 a warning, and 2 critical. */
type LiveLevel = 0 | 1 | 2;

/** A queue with its figures under the filter. */
type LiveQueueState = ReturnType<typeof import("./state/queue-state.js").queueStates>[number];

type LiveAgentState = ReturnType<typeof import("./state/agent-state.js").agentStates>[number];
type LiveAgentCount = "online" | "free" | "full" | "unavailable" | "too_long" | "offline";
type LiveTeam = Api.TeamName & { members: LiveAgentState[] };

type LiveProblem = { id: string; level: LiveLevel } & (
  | { queue: LiveQueueState }
  | { agent: LiveAgentState }
  | { touchpoint: Api.LiveTouchpoint }
);

/** What the live state is calculated from. */
interface LiveSource {
  picture: LivePicture;
  filter: LiveFilter;
  layout: Api.LiveLayout;
  teams: Api.TeamName[];
  statuses: Api.AgentStatus[];
  /** The server's time. */
  now: number;
  /** The time zone of "today". */
  zone: string;
}

/** All that widgets show at one moment. */
interface LiveState extends LiveSource {
  /** Those within the filter, worst first. */
  queues: LiveQueueState[];
  /** Those within the filter, by name. */
  agents: LiveAgentState[];
}

/** The things that widgets can do to their screen. A wallboard has none. */
interface LiveControls {
  /** Changes parts of the filter. */
  choose(parts: Partial<LiveFilter>): void;
  /** Shows the conversations of another filter. */
  list(parts: Partial<LiveFilter>): void;
  /** Turns the list of conversations to the page after a position. */
  turn(after: Page["next"]): void;
  isTurned(): boolean;
  /** Whether the user may see conversations. */
  canList: boolean;
  /** The counts of unsolved cases. */
  backlog: import("./widgets/backlog.js").BacklogReader;
  /** Opens an agent's details beside an element. */
  showAgent(id: string, anchor: Element): void;
  /** Goes to the page of the general thresholds, or of those of one queue. */
  openThresholds(queue?: string): Promise<void>;
  save(layout: Sparse<Api.LiveLayout>): Promise<void>;
}

/** A widget's place in Live or on a wallboard. */
interface LiveSurface {
  /** Beside its heading. */
  tools: HTMLElement;
  body: HTMLElement;
  controls?: LiveControls;
}

/** A widget's place in Live. */
interface LiveSlot extends LiveSurface {
  steady: import("./stable-row-order.js").StableRowOrder;
  controls: LiveControls;
  /** Tells that a widget which waits for content has some. It then stays, so that the screen does not keep jumping. */
  appear(): void;
  /** Shows the widget again, after a change of its own. */
  redraw(): void;
}

/** It returns the function that shows the live state. */
type LiveWidgetMaker<Slot = LiveSlot> = (slot: Slot) => (liveState: LiveState) => void;

interface LiveColumn<Row> {
  label: string;
  cell(row: Row): Child;
  look?: string;
  /** Lets the column sort: texts rise and numbers fall at first. */
  order?(row: Row): string | number | null;
}

interface WallboardSettings extends Omit<LiveSource, "picture" | "now"> {
  title: string;
  hint?: string;
  /** Unless it is empty, only these teams' agents are listed. The others still count for their queues. */
  onlyTeams?: string[];
}

/** The room for one page, in rem. */
type WallboardRoom = { width: number; height: number };
type WallboardPage = (surface: LiveSurface) => void;

interface WallboardSection {
  title: TextKey;
  /** It is shown if the layout has any of these widgets. */
  kinds: Api.LiveWidgetKind[];
  pages(liveState: LiveState, room: WallboardRoom): WallboardPage[];
}
