using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// A member's record when a paper was made, and the later rows that corrected the name and the date of birth.
/// </summary>
internal sealed record CorrectedDetails(MemberRecord Was, MemberRow? Renamed, MemberRow? Redated)
{
    /// <summary>Null if neither was corrected.</summary>
    public static CorrectedDetails? Since(MemberRow[] history, Instant madeAt)
    {
        if (MemberHistory.AsOf(history, madeAt.Day, madeAt) is not { } was)
            return null;
        var renamed = NameCorrections.FindCorrectionSince(history, madeAt, row =>
            RegisterRows.CaseOf(row.Cause) is not null
        );
        var born = MemberHistory.Final(history)?.Born;
        var redated =
            born == was.Born ? null : Array.Find(history, row => row.RecordedAt > madeAt && row.Record.Born == born);
        return (renamed ?? redated) is null ? null : new(was, renamed, redated);
    }

    /// <summary>Returns the corrections as they were after each later change of the record, oldest first.</summary>
    public static IEnumerable<(Instant At, CorrectedDetails? Details)> AfterEachChange(
        IEnumerable<MemberRow> history,
        Instant madeAt
    ) =>
        from at in history.Select(row => row.RecordedAt).Where(moment => moment > madeAt).Distinct().Order()
        select (at, Since([.. history.Where(row => row.RecordedAt <= at)], madeAt));
}
