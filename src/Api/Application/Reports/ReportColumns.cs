using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports;

/// <summary>Lists the columns of a procedure: what every case has, and the fields of all its versions.</summary>
/// <param name="versions">the newest first</param>
public sealed class ReportColumns(Definition[] versions, ViewContext context)
{
    public const string Unit = "unit";
    public const string Opened = "opened";
    public const string Month = "month";
    public const string Status = "status";
    public const string Result = "result";
    public const string Step = "step";
    public const string Days = "days";
    public const string Age = "age";
    public const string Returned = "returned";
    public const string Limit = "limit";
    public const string NextLimit = "next-limit";

    public const string Yes = "true";
    public const string No = "false";
    public const string Met = "met";
    public const string Missed = "missed";

    /// <summary>By <see cref="CaseStatus"/>.</summary>
    private static readonly string[] StatusIds = [.. Enum.GetValues<CaseStatus>().Select(CaseLabels.Id)];

    private readonly Definition[] publicVersions = [.. versions.Select(version => version.ForOutsiders())];
    private readonly Dictionary<int, string> monthIds = [];

    public ReportColumn[] All() => [.. ListForEveryCase(), .. ListForPeople(), .. ListForFields()];

    public string StepName(string id) =>
        publicVersions.Select(version => version.Nodes.GetValueOrDefault(id)).OfType<Node>().FirstOrDefault()
            is { } step
            ? context.Say(step.Label)
            : id;

    public string OutcomeName(string step, string outcome)
    {
        var steps = publicVersions.Select(version => version.Nodes.GetValueOrDefault(step)).OfType<HumanStep>();
        var found = steps.Select(human => human.Outcome(outcome)).OfType<Outcome>().FirstOrDefault();
        return found is null ? "" : context.Say(found.Label);
    }

    public static int MonthNumberOf(DateOnly day) => day.Year * 12 + day.Month - 1;

    /// <summary>"2026-01"</summary>
    public static string MonthId(int number) => $"{number / 12:0000}-{number % 12 + 1:00}";

    /// <summary>"01/2026"</summary>
    public static string MonthName(string id) => string.Join('/', id.Split('-').Reverse());

    /// <summary>A case has kept its statutory limits if it has met one and missed none.</summary>
    public static string? LimitOf(ReportedCase @case, DateOnly today)
    {
        if (@case.Limits.HasMissed || @case.Limits.Next < today)
            return Missed;
        return @case.Limits.HasMet ? Met : null;
    }

    private IEnumerable<ReportColumn> ListForEveryCase()
    {
        var today = context.Today;
        yield return new(Unit, context.Say("Tổ chức", "Organisation"), ReportType.Choice)
        {
            Read = @case => new(Text: @case.Organisation.ToString()),
            NameOf = OrganisationName,
        };
        yield return new(Opened, context.Say("Ngày lập hồ sơ", "Opened"), ReportType.Date)
        {
            Read = @case => new(@case.OpenedOn.DayNumber),
        };
        yield return new(Month, context.Say("Tháng lập hồ sơ", "Month opened"), ReportType.Choice)
        {
            Read = @case => new(Text: CachedMonthId(@case.OpenedOn)),
            NameOf = MonthName,
        };
        yield return new(Status, context.Say("Tình trạng", "Status"), ReportType.Choice)
        {
            Read = @case => new(Text: StatusIds[(int)@case.Status]),
            Options = StatusIds,
            NameOf = id =>
                Array.IndexOf(StatusIds, id) is >= 0 and var at ? CaseLabels.State((CaseStatus)at, context) : id,
        };
        yield return new(Result, context.Say("Kết quả", "Result"), ReportType.Choice)
        {
            Read = @case => new(Text: @case.Outcome),
            NameOf = ResultName,
            EmptyName = new("Chưa kết thúc", "Not finished"),
        };
        yield return new(Step, context.Say("Bước đang chờ", "Current step"), ReportType.Choices)
        {
            Read = OpenStepsOf,
            NameOf = StepName,
        };
        yield return new(Days, context.Say("Số ngày từ đầu đến cuối", "Days from start to end"), ReportType.Number)
        {
            Read = @case => new(@case.Days),
        };
        yield return new(Returned, context.Say("Từng bị trả lại", "Returned at least once"), ReportType.Choice)
        {
            Read = @case => new(Text: @case.Tasks.Any(task => task.Return is not null) ? Yes : No),
            Options = [Yes, No],
            NameOf = AnswerName,
        };
        yield return new(Limit, context.Say("Hạn pháp định", "Statutory limit"), ReportType.Choice)
        {
            Read = @case => new(Text: LimitOf(@case, today)),
            Options = [Met, Missed],
            NameOf = id => id == Met ? context.Say("Đúng hạn", "Met") : context.Say("Quá hạn", "Missed"),
            EmptyName = new("Chưa đến hạn nào", "None due yet"),
        };
        yield return new(NextLimit, context.Say("Hạn pháp định gần nhất", "Next statutory limit"), ReportType.Date)
        {
            Read = @case => new(@case.Limits.Next?.DayNumber),
        };
    }

    private IEnumerable<ReportColumn> ListForPeople()
    {
        if (versions[0].SubjectKind == Subject.OrganisationKind || ReportField.HidesAge(versions[0]))
            yield break;
        yield return new(Age, context.Say("Tuổi khi lập hồ sơ", "Age when opened"), ReportType.Number)
        {
            Read = @case => new(@case.Age),
        };
    }

    /// <summary>If a later version has made a field private, it gets no column, not even for earlier cases.</summary>
    private IEnumerable<ReportColumn> ListForFields()
    {
        var fields =
            from version in versions.Index()
            from field in ReportField.List(version.Item)
            where !versions.Take(version.Index).Any(later => ReportField.IsHiddenIn(later, field.Path))
            group field by field.Path;
        var versionsByField = fields.Select(fieldVersions => fieldVersions.ToArray()).ToArray();
        var labelCounts = versionsByField.CountBy(fieldVersions => context.Say(fieldVersions[0].Label)).ToDictionary();
        return versionsByField.Select(fieldVersions =>
            ColumnOf(fieldVersions, isAmbiguous: labelCounts[context.Say(fieldVersions[0].Label)] > 1)
        );
    }

    /// <param name="fieldVersions">the field in each version that has it, the newest first</param>
    private ReportColumn ColumnOf(ReportField[] fieldVersions, bool isAmbiguous)
    {
        var (path, step, field, label, type) = fieldVersions[0];
        var stepName = context.Say(step.Label);
        var isYear = field is { Type: FieldType.Number, Min: >= 1000, Max: < 10000 };
        var options = fieldVersions.SelectMany(version => OptionsOf(version.Field));
        var sharedPath = string.Intern(path);
        return new(path, isAmbiguous ? $"{context.Say(label)} ({stepName})" : context.Say(label), type)
        {
            Step = stepName,
            IsMoney = field.Type.Kind.IsMoney,
            IsYear = isYear,
            HasSum = type == ReportType.Number && !isYear,
            Read = @case => CellOf(@case, sharedPath, type),
            Options = field.Type == FieldType.YesNo ? [Yes, No] : options.Select(option => option.Id),
            NameOf = field.Type switch
            {
                FieldType.YesNo => AnswerName,
                FieldType.Organisation => OrganisationName,
                _ => id => context.Say(options.FirstOrDefault(option => option.Id == id)?.Label ?? new(id)),
            },
        };
    }

    private ImmutableArray<FieldOption> OptionsOf(Field field) =>
        RuleChoices.RuleOf(field.OptionsFrom) is { } rule
            ? RuleChoices.List(context.Rules.TryAt(rule, context.Today, out var value) ? value : null)
            : field.Options;

    /// <summary>
    /// A value of another type, from before the field was changed, counts as not recorded. A single choice is still
    /// valid in a multiple-choice field.
    /// </summary>
    private static ReportCell CellOf(ReportedCase @case, string path, ReportType type)
    {
        foreach (ref readonly var value in @case.Values.AsSpan())
            if (
                value.Path == path
                && (value.Type == type || (value.Type, type) is (ReportType.Choice, ReportType.Choices))
            )
                return new(value.Number, value.Text);
        return default;
    }

    private static ReportCell OpenStepsOf(ReportedCase @case)
    {
        var steps = @case.Tasks.Where(task => task.DoneOn is null).Select(task => task.Step).Distinct();
        return new(Text: string.Join(ReportedValue.Separator, steps).NullIfEmpty());
    }

    private string CachedMonthId(DateOnly day)
    {
        var number = MonthNumberOf(day);
        return monthIds.TryGetValue(number, out var id) ? id : monthIds[number] = MonthId(number);
    }

    private string ResultName(string outcome)
    {
        var ends = versions.SelectMany(version => version.Nodes.Values).OfType<FinishNode>();
        var name = ends.FirstOrDefault(end => end.Result == outcome)?.Label ?? PeriodEnds.NameOf(outcome);
        var status = outcome == FinishNode.Withdrawn ? CaseStatus.Withdrawn : CaseStatus.Finished;
        return name is null ? CaseLabels.State(status, context) : context.Say(name);
    }

    private string AnswerName(string id) => id == Yes ? context.Say("Có", "Yes") : context.Say("Không", "No");

    private string OrganisationName(string id) =>
        int.TryParse(id, CultureInfo.InvariantCulture, out var number)
        && context.Organisations.Find(new(number)) is not null
            ? context.Organisation(new(number)).Label
            : id;
}
