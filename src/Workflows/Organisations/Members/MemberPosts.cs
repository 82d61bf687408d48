namespace Procedures.Organisations;

/// <summary>Reopens a post that was ended by mistake, for as long as its holder could hold it.</summary>
internal static class MemberPosts
{
    /// <summary>The post without its end. If its holder has left since, it ends the day before they left.</summary>
    /// <param name="holder">the holder's history after the mistake is undone</param>
    public static Position Reopen(Position ended, MemberTimeline holder)
    {
        var open = ended with { To = null };
        if (ended.To is not { } lastDay || ended.Role == Roles.Administrator)
            return open;

        var nextDay = lastDay.AddDays(1);
        var isInOwnCell = holder.On(lastDay)?.Cell == ended.Organisation;
        var leavingDate = holder
            .SplitAt([nextDay])
            .Stretches.Where(period => period.From >= nextDay && HasLeft(period.Record))
            .Min(period => (DateOnly?)period.From);
        return leavingDate is { } day ? open.EndedBefore(day) : open;

        bool HasLeft(MemberRecord record) =>
            MemberStates.HasLeft(record.State) || isInOwnCell && record.Cell != ended.Organisation;
    }
}
