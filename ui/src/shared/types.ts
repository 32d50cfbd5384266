// The server's types, generated from its OpenAPI document. Kinds of matter
// travel as definitions and are described here after node/domain.
import type { components } from './schema'

type S = components['schemas']
export type Account = S['Account']
export type Alarm = S['Alarm']
export type AuditEntry = S['AuditEntry']
export type AuditPage = S['AuditPage']
export type Badge = S['Badge']
export type StoredBackup = S['StoredBackup']
export type BoxInfo = S['Box']
export type CalendarYear = S['CalendarYear']
export type Check = S['Check']
export type Choice = S['Choice']
export type Clock = S['Clock']
export type County = S['County']
export type CountyBox = S['CountyBox']
export type CountyToken = S['CountyToken']
export type DecidedStep = S['DecidedStep']
export type Decision = S['Decision']
export type DecisionList = S['DecisionList']
export type LostDecision = S['LostDecision']
export type DefinitionResult = S['DefinitionResult']
export type Dispatch = S['Dispatch']
export type Display = S['Display']
export type WallLayouts = S['WallLayouts']
export type Duplicate = S['Duplicate']
export type SimilarCase = S['SimilarCase']
export type DutyNow = S['DutyNow']
export type Erasing = S['Erasing']
export type ErasingRow = S['ErasingRow']
export type Erasure = S['Erasure']
export type FieldProblem = S['FieldProblem']
export type FileInfo = S['File']
export type DivisionCounts = S['DivisionCounts']
export type Handover = S['Handover']
export type Health = S['Health']
export type Import = S['Import']
export type MappingInput = S['MappingInput']
export type MoveIn = S['MoveIn']
export type NearPerson = S['NearPerson']
export type DutyLoad = S['DutyLoad']
export type Option = S['Option']
export type Organisation = S['Organisation']
export type Page = S['RecordPage']
export type Person = S['Person']
export type Place = S['WallPlace']
export type Prevention = S['Prevention']
export type Present = S['Present']
export type Problem = S['Problem']
export type Queue = S['Queue']
export type ReportColumn = S['ReportColumn']
export type ReportRow = S['ReportRow']
export type ReportTable = S['ReportTable']
export type Row = S['RecordRow']
export type Post = S['Post']
export type Response = S['Response']
export type ResponseTask = S['ResponseTask']
export type Protection = S['Protection']
export type Registered = S['Registered']
export type SearchInput = S['SearchInput']
export type SearchResult = S['SearchResult']
export type Session = S['Session']
export type SetupState = S['SetupState']
export type ClockMeasure = S['ClockMeasure']
export type Sheet = S['Sheet']
export type Shift = S['Shift']
export type Errand = S['Errand']
export type Counts = S['Counts']
export type Moment = S['Moment']
export type Knew = S['Knew']
export type Knower = S['Knower']
export type Scene = S['Scene']
export type Shelter = S['Shelter']
export type Similar = S['Similar']
export type Snippet = S['Snippet']
export type TimelineEntry = S['TimelineEntry']
export type User = S['User']
export type Value = S['Value']
export type Workbench = S['Workbench']

export interface Text {
  zh: string
  en: string
}
export interface Field {
  key: string
  title: Text
  type:
    | 'text' | 'label' | 'int' | 'money' | 'bool' | 'date' | 'time' | 'point'
    | 'code' | 'codes' | 'org' | 'orgs' | 'account' | 'ref' | 'group'
  table?: string
  required?: boolean
  max?: number
  min?: number
  sensitivity?: string
  mask?: string
  lines?: number
  future?: boolean
  fields?: Field[]
  default?: string
  from?: string[]
  fills?: Record<string, string>
}
export type Ask = S['Ask']
export type AskChoice = S['AskChoice']
export type Action = Omit<S['Action'], 'inputs'> & { inputs?: Field[] }
export type RecordView = Omit<S['Conversation'], 'actions'> & { actions: Action[] }
export interface KindState {
  id: string
  title: Text
  closed?: boolean
  /** The badge's colour, which decides nothing. */
  tone?: string
  phase?: string
  outcome?: string
}
/** Condition is a test on a record, see `node/domain`. */
export interface Condition {
  when?: Condition
  field?: string
  in?: string[]
  present?: string
  absent?: string
  items?: string
  at_most?: number
  every?: string
  pass?: Condition
  not?: Condition
  all?: Condition[]
  any?: Condition[]
}
export interface StepDef {
  id: string
  title: Text
  effect: string
  /** to is the state that the step leads to, where it leads to one. */
  to?: string
  from?: string[]
  roles: string[]
  fields?: { key: string; required?: boolean }[]
  inputs?: Field[]
  needs?: Condition[]
  gate?: string
  where?: string[]
  holder?: string
  note?: string
}
export interface DocumentType {
  id: string
  no: number
  title: Text
  fields?: Field[]
  many?: boolean
  scan?: boolean
  paper?: string
}
export interface Kind {
  id: string
  version: number
  title: Text
  family: string
  columns?: string[]
  fields: Field[]
  states: KindState[]
  steps: StepDef[]
  gates?: { id: string; rules: Condition[] }[]
  restricted?: Condition
  clocks?: { id: string; title: Text }[]
  documents?: DocumentType[]
  search: { type?: string }
  /** tables of its own, beside the catalogue's. */
  tables?: { id: string; codes: Option[] }[]
  /** menu is the place of a register's own line in the menu, for its readers and keepers. */
  menu?: number
  readers?: string[]
  /** proposes says of a register what a form asks, and which field of an entry answers. */
  proposes?: Record<string, string>
}
/** Plan proposes tasks: due so many minutes after the start, from a response
 *  level upwards (1 is the highest). */
export interface Plan {
  id: string
  actions: { task: string; who: string; within: number; from: number }[]
  /** own: the tenant put it in force itself, by this record. */
  own?: boolean
  record?: string
}
export type Catalogue = Omit<S['Catalogue'], 'kinds' | 'plans'> & { kinds: Kind[]; plans: Plan[] }
