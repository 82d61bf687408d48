using System.Reflection;

namespace Procedures.Api.Application.Shared.Auditing;

/// <summary>Finds the acts in the static fields of this project, so the audit log depends on none of the subjects that write to it.</summary>
internal static class AuditActs
{
    private static readonly Dictionary<string, AuditAct> ByCode = typeof(AuditAct)
        .Assembly.GetTypes()
        .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
        .SelectMany(ActsIn)
        .ToDictionary(act => act.Code);

    public static IEnumerable<AuditAct> All => ByCode.Values;

    /// <summary>An unknown act is shown as its code.</summary>
    public static AuditAct Find(string code) => ByCode.GetValueOrDefault(code) ?? new(code, (_, _) => new(code));

    private static AuditAct[] ActsIn(FieldInfo field)
    {
        if (field.FieldType == typeof(AuditAct))
            return [(AuditAct)field.GetValue(null)!];
        return field.FieldType == typeof(AuditAct[]) ? (AuditAct[])field.GetValue(null)! : [];
    }
}
