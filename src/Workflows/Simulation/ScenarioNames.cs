using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Vietnamese names for the ids in a scenario. An id that the workflow does not know stays as it is.</summary>
internal sealed class ScenarioNames(SimulatedCase? @case)
{
    public const string Nothing = "không có";

    private Definition? Definition => @case?.Definition;

    /// <summary>A sentence about where the case is now.</summary>
    public string CurrentPosition
    {
        get
        {
            if (@case is null)
                return "Chưa có hồ sơ nào được mở.";
            if (@case.State.IsClosed)
                return $"Hồ sơ đã kết thúc: {Result(@case.State.Outcome ?? "")}.";
            var steps = @case.State.Tokens.Values.Select(token => $"{Step(token.Node)} {token.Fault}".Trim());
            return $"Hồ sơ đang ở {string.Join(", ", steps)}.";
        }
    }

    /// <summary>A step or a span.</summary>
    public string Step(string id)
    {
        var span = Definition?.Spans.FirstOrDefault(span => span.Id == id);
        return Quoted(Definition?.Nodes.GetValueOrDefault(id)?.Label ?? span?.Name, id);
    }

    public string Outcome(string? step, string id) => Quoted(HumanStepOf(step)?.Outcome(id)?.Label, id);

    public string Field(string step, string id) =>
        Quoted(HumanStepOf(step)?.Fields.FirstOrDefault(field => field.Id == id)?.Label, id);

    public string Option(string step, string field, string value) =>
        HumanStepOf(step)?.Field(field)?.Options.FirstOrDefault(option => option.Id == value)?.Label.Vi ?? Value(value);

    /// <param name="move">the step, its old due date and its new one, with spaces between them</param>
    public string Move(string move) =>
        move.Split(' ') is [var step, var before, var after]
            ? $"{Step(step)} từ {Value(before)} sang {Value(after)}"
            : move;

    public string Result(string id)
    {
        var end = Definition?.Nodes.Values.OfType<FinishNode>().FirstOrDefault(end => end.Result == id);
        return Quoted(end?.Label ?? PeriodEnds.NameOf(id), id);
    }

    public string Paper(string code) =>
        Quoted(
            Definition?.Papers.FirstOrDefault(paper => paper.Code == code)?.Name ?? Definition?.DossierLine(code)?.Name,
            code
        );

    public string Refused(string? step, Refusal refusal)
    {
        if (step is null)
            return $"Hệ thống từ chối: {RefusalText(refusal)}";
        var why = refusal.Code == Refusal.AlreadyDone.Code ? CurrentPosition : RefusalText(refusal);
        return $"Không làm được bước {Step(step)}. {why}";
    }

    public static string RefusalText(Refusal refusal)
    {
        var errors = refusal.Errors.Values.SelectMany(sentences => sentences);
        return string.Join(' ', errors.DefaultIfEmpty(refusal.Sentence).Select(sentence => sentence.Vi));
    }

    public static string Record(RecordKind? kind, string id) => Quoted(kind?.Name, id);

    public static string RecordValue(RecordKind? kind, string id) =>
        Quoted(kind?.Values.FirstOrDefault(value => value.Id == id).Name, id);

    public static string RegisterField(string id) =>
        Quoted(MemberField.All.FirstOrDefault(field => field.Id == id)?.Name, id);

    public static string State(string state) =>
        state switch
        {
            "running" => "đang xử lý",
            "suspended" => "tạm dừng",
            "finished" => "đã kết thúc",
            "withdrawn" => "đã rút",
            _ => state,
        };

    public static string Value(object? value) =>
        value switch
        {
            null or "" => Nothing,
            true => "có",
            false => "không",
            DateOnly day => day.Print(),
            string text when Definitions.Value.Of(text).Day is { } day => Value(day),
            _ => $"{value}",
        };

    private HumanStep? HumanStepOf(string? id) => Definition?.Nodes.GetValueOrDefault(id ?? "") as HumanStep;

    private static string Quoted(Text? name, string id) => $"“{name?.Vi ?? id}”";
}
