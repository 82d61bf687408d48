using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Register;

/// <summary>
/// Notes that some record may have a column that the office named itself. Records are encrypted, so the column titles
/// can be found only by reading every record. Without this mark, an export need not look for them.
/// </summary>
internal static class OwnDetailsMark
{
    private static readonly Statement Put = new(
        "insert into settings (name, value) values ('own-details', 'true') on conflict (name) do nothing"
    );
    private static readonly Statement Count = new("select count(*) from settings where name = 'own-details'");

    public static Call BuildSetCall() => Put.With();

    public static Task<bool> IsSetAsync(IDatabase database, CancellationToken cancel) =>
        database.SingleAsync(Count.With(), row => row.Long(0) > 0, cancel);
}
