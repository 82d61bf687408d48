using Procedures.Api.Application.Leading.Situations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Leading;

/// <summary>Says where late work is stuck.</summary>
internal static class LateWords
{
    /// <summary>The step that has most of the work, and who holds the work at that step.</summary>
    public static string CauseOf(LateGroup group, LateWork late, ViewContext context)
    {
        var most = late.BySteps(group)[0].Items;
        var step = context.Say(late.StepName(most[0]));
        var procedure = context.Say(late.ProcedureName(most[0]));
        var place = procedure.Contains(step, StringComparison.Ordinal) ? $"“{step}”" : $"“{step}” ({procedure})";
        var which = most.Count switch
        {
            1 when group.Items.Count == 1 => context.Say("đang", "it is"),
            1 => context.Say("việc lâu nhất", "the oldest is"),
            var count when count == group.Items.Count => context.Say("tất cả đều", "all are"),
            var count => context.Say($"{Written.Number(count)} việc", $"{Written.Number(count)} are"),
        };
        var stuck = context.Say($"{which} ở bước {place}", $"{which} at the step {place}");
        return SituationWords.Joined(stuck, MainHolder(HeldWork.Of(most), group, context));
    }

    /// <summary>Empty if nobody holds the work.</summary>
    public static string HoldersOf(LateGroup group, ViewContext context)
    {
        var holders = HeldWork.Of(group.Items);
        if (holders.Length == 0)
            return "";
        var people = Written.Number(holders.Length);
        return MainHolder(holders, group, context)
            ?? context.Say($"do {people} người giữ", $"assigned to {people} people");
    }

    /// <summary>Nobody is singled out who holds no more than the next person.</summary>
    /// <param name="listed">the work that the line links to. The number counts all that the person holds of it</param>
    private static string? MainHolder(HeldWork[] holders, LateGroup listed, ViewContext context)
    {
        if (holders is not [var most, ..] || holders.ElementAtOrDefault(1)?.Items.Count == most.Items.Count)
            return null;
        var held = listed.Items.Count(item => item.IsHeldBy(most.Person));
        var holds = context.Say($"{most.Holder.Name} giữ {held} việc", $"{most.Holder.Name} holds {held}");
        return held == most.Items.Count ? holds : holds + context.Say(", kể cả ở bước khác", ", other steps included");
    }
}
