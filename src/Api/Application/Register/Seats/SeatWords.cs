using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>The texts about seats on pages and in the audit log.</summary>
public static class SeatWords
{
    private static readonly AuditAct Given = new("seat-given", (row, words) =>
        new($"Ghi ủy viên: {DescribeSeat(row, words)}.", $"Added a seat: {DescribeSeat(row, words)}.")
    );

    private static readonly AuditAct Removed = new("seat-removed", (row, words) =>
        new($"Bỏ ủy viên ghi nhầm: {DescribeSeat(row, words)}.", $"Removed a seat: {DescribeSeat(row, words)}.")
    );

    private static readonly AuditAct Corrected = new("seat-corrected", (row, words) =>
        new(
            $"Sửa ngày của ủy viên: {DescribeSeat(row, words)} (trước ghi {row.Detail}).",
            $"Corrected a seat: {DescribeSeat(row, words)} (previously {row.Detail})."
        )
    );

    /// <summary>"từ 01/07/2025 đến hết 30/06/2030"</summary>
    public static Text DescribeDays(DateOnly from, DateOnly? to) =>
        to is { } last
            ? new($"từ {from.Print()} đến hết {last.Print()}", $"from {from.Print()} to {last.Print()}")
            : new($"từ {from.Print()}", $"from {from.Print()}");

    /// <summary>"Ban thường vụ, Đảng bộ xã Mẫu"</summary>
    internal static Text DescribeBody(OrganisationId organisation, string body, OrganisationDirectory directory) =>
        new(
            $"{directory.Bodies.NameOf(body)}, {directory.NameOf(organisation)}",
            $"{directory.Bodies.LabelOf(body).En}, {directory.LabelOf(organisation).En}"
        );

    /// <summary>A seat that is removed and given again with other days is one correction.</summary>
    internal static IEnumerable<(AuditAct Act, AuditLogEntry Entry)> EntriesOf(SeatPlan plan, string? reason)
    {
        var removed = plan.Removed.ToLookup(SeatRules.HolderOf);
        foreach (var seat in plan.Added)
        {
            var formerDays = string.Join("; ", removed[seat.HolderOf()].Select(FormatDateRange));
            yield return formerDays is ""
                ? (Given, EntryOf(seat))
                : (Corrected, EntryOf(seat) with { Detail = formerDays });
        }
        var added = plan.Added.Select(SeatRules.HolderOf).ToHashSet();
        foreach (var seat in plan.Removed.Where(seat => !added.Contains(seat.HolderOf())))
            yield return (Removed, EntryOf(seat));

        static string FormatDateRange(BodyMember seat) =>
            $"{seat.From.Print()} – {(seat.To is { } last ? last.Print() : "…")}";

        AuditLogEntry EntryOf(BodyMember seat) =>
            new(
                seat.Person,
                seat.Name,
                Organisation: seat.Organisation,
                First: seat.From,
                Last: seat.To,
                Other: seat.Body,
                Reason: reason
            );
    }

    private static string DescribeSeat(AuditLogRow row, AuditWords words)
    {
        var context = words.Context;
        var body = context.Say(DescribeBody(row.Organisation!.Value, row.OtherName!, context.Organisations));
        return $"{row.PersonName}, {body}, {context.Say(DescribeDays(row.FirstDay!.Value, row.LastDay))}";
    }
}
