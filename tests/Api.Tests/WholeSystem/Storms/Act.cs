using Procedures.Api.Tests.WholeSystem.Storms.Acts;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>A user action. It always sends its request. If no case fits, the request stands for a user's mistake.</summary>
/// <param name="Weight">how often it happens, against the others</param>
/// <param name="Fits">the cases in which it makes sense; null: it is about no case</param>
internal sealed record Act(string Name, int Weight, Func<Turn, Task> RunAsync, Func<CaseState, bool>? Fits = null)
{
    /// <summary>What the step of one of the case's open work items must be like; null: anything.</summary>
    public Func<HumanStep, bool>? AtStep { get; init; }

    public static readonly Act[] All =
    [
        .. WorkActs.All,
        .. SittingActs.All,
        .. MeetingActs.All,
        .. FromPaperActs.All,
        .. CaseActs.All,
        .. TalkActs.All,
        .. LateWorkActs.All,
        .. CorrectingActs.All,
        .. ClosingActs.All,
        .. OpeningActs.All,
        .. RequestActs.All,
        .. PaperActs.All,
        .. NationalActs.All,
        .. RegisterActs.All,
        .. SeatActs.All,
        .. EarlierRecordActs.All,
        .. AccountActs.All,
        .. AdministrationActs.All,
        .. RolloutActs.All,
        .. ReportActs.All,
        .. PageActs.All,
    ];
}

/// <summary>One line of a script: "work 8812 admission/4/Người Mẫu 17/#1".</summary>
/// <param name="Seed">seeds this move alone, so that other moves can be removed from a script</param>
/// <param name="Case">the label of the case that it is about</param>
internal sealed record Move(string Act, int Seed = 0, string? Case = null)
{
    /// <summary>The clock goes to the morning of the next working day.</summary>
    public static readonly Move Night = new("night");

    public static Move Parse(string line)
    {
        var parts = line.Trim().Split(' ', 3);
        return new(parts[0], int.Parse(parts.ElementAtOrDefault(1) ?? "0"), parts.ElementAtOrDefault(2));
    }

    public override string ToString() => this == Night ? Act : $"{Act} {Seed} {Case}".TrimEnd();
}
