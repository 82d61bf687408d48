using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Names the other people who are typing into the same shared sheet. All of them may write, and each row is written only once.
/// </summary>
[Singleton]
public sealed class SheetTypists(SheetStore sheets, TimeProvider time)
{
    /// <summary>We assume that a person has left if they have not typed for this long.</summary>
    private static readonly TimeSpan IdleLimit = TimeSpan.FromHours(4);

    /// <summary>"Đồng chí Rơ Châm Bình cũng đang ghi phiếu này (20:11)."; null: nobody else is there.</summary>
    public async Task<string?> DescribeAsync(PersonId except, SheetKey sheet, Language language)
    {
        var others = await sheets.TypistsAsync(except, sheet, Instant.From(time.GetUtcNow() - IdleLimit));
        if (others.Count == 0)
            return null;
        var names = string.Join(", ", others.Select(other => $"{other.Name} ({other.At.InVietnam:HH:mm})"));
        return language == Language.English
            ? $"Also editing this sheet: {names}."
            : $"Cùng đang ghi phiếu này: đồng chí {names}.";
    }
}
