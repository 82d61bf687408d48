using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>The bad health checks that an email has already reported.</summary>
internal static class ReportedChecks
{
    public const string Setting = "bad-checks";

    public static Call BuildSaveCall(IEnumerable<string> checks) =>
        SettingStore.BuildSetCall(Setting, string.Join(' ', checks));
}
