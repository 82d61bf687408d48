using Fastenshtein;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Application.Operation.Health;

/// <param name="Nearest">the known key that is most like it</param>
public sealed record UnknownSetting(string Key, string Nearest);

/// <summary>The keys that the program reads. A misspelt key would leave encryption or the second factor off without a warning.</summary>
public static class KnownSettings
{
    /// <summary>
    /// A key outside our sections is reported only if it differs from a known key by at most this many characters.
    /// </summary>
    private const int MaxTypos = 2;

    private const string UnboundKeys = """
        Access:TokenKey Backup:Key Clock:Start Database:Sqlite Database:Postgres Database:Key Database:OldKey
        Backup:CopyTo Https:Certificate Https:Key
        Demo:Enabled Demo:Full Demo:LivedIn Demo:MarksFiction
        Files:MaxBytes Health:LeastFreeMegabytes Load:AtOnce Metrics:Key
        OpenIdConnect:Authority OpenIdConnect:ClientId OpenIdConnect:ClientSecret OpenIdConnect:NameClaim
        OpenIdConnect:RequiresSecondFactor
        Offline:Enabled Proxy:Addresses Public:Url Register:NumberKey Signing:Roots Signing:RevocationLists
        """;

    private static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

    /// <summary>Every key but those of connections, whose ids the operator chooses.</summary>
    public static ImmutableArray<string> All { get; } =
    [
        .. UnboundKeys.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries),
        .. KeysOf(typeof(AccessOptions), "Access"),
        .. KeysOf(typeof(SmtpOptions), SmtpOptions.Section),
        .. KeysOf(typeof(GatewayOptions), GatewayOptions.Section),
    ];

    public static UnknownSetting[] FindUnknown(IConfiguration configuration)
    {
        var connections = configuration.GetSection(Connections.Section).GetChildren();
        string[] known =
        [
            .. All,
            .. connections.SelectMany(section => KeysOf(typeof(ConnectionOptions), section.Path)),
        ];
        var sections = known.Select(SectionOf).ToHashSet(AnyCase);
        return
        [
            .. from setting in configuration.AsEnumerable()
            let key = setting.Key
            where setting.Value is not null && key.Contains(':', StringComparison.Ordinal)
            where !known.Any(other => AnyCase.Equals(key, other) || IsWithin(key, other) || IsWithin(other, key))
            let nearest = known.MinBy(other => CountTypos(key, other))
            where sections.Contains(SectionOf(key)) || CountTypos(key, nearest) <= MaxTypos
            orderby key
            select new UnknownSetting(key, nearest),
        ];
    }

    /// <summary>The keys of the properties that the configuration binds.</summary>
    private static IEnumerable<string> KeysOf(Type options, string section) =>
        options
            .GetProperties()
            .Where(property => property.CanWrite)
            .SelectMany(property =>
                IsOptions(property.PropertyType)
                    ? KeysOf(property.PropertyType, $"{section}:{property.Name}")
                    : [$"{section}:{property.Name}"]
            );

    private static bool IsOptions(Type type) => type.IsClass && type.Assembly == typeof(KnownSettings).Assembly;

    /// <summary>An item of a list is within its key, and a key is within a section that was left empty.</summary>
    private static bool IsWithin(string key, string section) =>
        key.StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase);

    private static string SectionOf(string key) => key.Split(':')[0];

    private static int CountTypos(string typed, string known) =>
        Levenshtein.Distance(typed.ToUpperInvariant(), known.ToUpperInvariant());
}
