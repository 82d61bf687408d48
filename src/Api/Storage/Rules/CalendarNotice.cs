using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Rules;

/// <summary>The official notice from which an office has confirmed the days off of a year. Each is one row of the settings.</summary>
public sealed record CalendarNotice(int Year, string Issuer, string Number, DateOnly Date)
{
    private const string Prefix = "calendar-notice.";

    private static readonly Statement Read = new($"select value from settings where name like '{Prefix}%'");

    internal static Query BuildReadQuery(Action<CalendarNotice> onFound) =>
        new(Read.With(), row => onFound(JsonSerializer.Deserialize<CalendarNotice>(row.Text(0))!));

    internal Call BuildStoreCall() => SettingStore.BuildSetCall($"{Prefix}{Year}", JsonSerializer.Serialize(this));
}
