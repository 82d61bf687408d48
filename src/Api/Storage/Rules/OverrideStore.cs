using Procedures.Api.Storage.Database;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>
/// The rows of the office's overrides. A writer increases the register's version in the same commit. Every host then reads the new rows.
/// </summary>
public static class OverrideStore
{
    private static readonly Statement Read = new(
        "select number, kind, key, valid_from, valid_to, content, basis, state, reason, over_shipped, entered_by_name, at from own_entries where number > $1:int order by number"
    );
    private static readonly Statement ReadLast = new("select coalesce(max(number), 0) from own_entries");
    private static readonly Statement Add = new(
        """
        insert into own_entries (number, kind, key, valid_from, valid_to, content, basis, state, reason, over_shipped, entered_by, entered_by_name, at)
        values ($1:int, $2:text, $3:text, $4:day, $5:day, $6:text, $7:text, $8:text, $9:text, $10:text, $11:int, $12:text, $13:long)
        """
    );

    /// <summary>Reads the entries after a given number.</summary>
    public static Query BuildEntriesAfterQuery(int last, Action<OverrideEntry> onEntry) =>
        new(Read.With(last), row => onEntry(
                new(row.Int(0), row.Text(1), row.Text(2), row.Day(3), row.DayOrNull(4), ParseJson(row.TextOrNull(5)))
                {
                    Basis = row.TextOrNull(6) is { } basis
                        ? JsonSerializer.Deserialize<LegalBasis>(basis, JsonSerializerOptions.Web)
                        : null,
                    State = Enum.Parse<Confidence>(row.Text(7)),
                    Reason = row.Text(8),
                    Over = ParseJson(row.TextOrNull(9)),
                    ByName = row.Text(10),
                    At = row.Instant(11),
                }
            ));

    internal static Query BuildLastNumberQuery(Action<int> found) => new(ReadLast.With(), row => found(row.Int(0)));

    public static Call BuildAddCall(OverrideEntry entry, PersonId by) =>
        Add.With(
            entry.Number,
            entry.Kind,
            entry.Key,
            entry.From,
            entry.To,
            entry.Content?.GetRawText(),
            entry.Basis is { } basis ? JsonSerializer.Serialize(basis, JsonSerializerOptions.Web) : null,
            entry.State.ToString(),
            entry.Reason,
            entry.Over?.GetRawText(),
            by,
            entry.ByName,
            entry.At
        );

    private static JsonElement? ParseJson(string? text) => text is null ? null : JsonElement.Parse(text);
}
