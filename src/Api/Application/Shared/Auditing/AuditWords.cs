using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Shared.Auditing;

/// <summary>The values of an audit log entry, formatted for its sentence.</summary>
public sealed class AuditWords(AuditLogRow row, ViewContext context, ReferenceData referenceData)
{
    public ViewContext Context => context;
    public string From => row.FirstDay?.Print() ?? "";
    public string To => row.LastDay?.Print() ?? "";
    public string Organisation => row.Organisation is { } id ? context.OrganisationWithParents(id) : "";
    public string Post => row.Role is { } role ? $"{context.RoleInSentence(role)}, {Organisation}" : "";
    public string? ProcedureInEnglish =>
        TranslateStoredName(referenceData.Definitions.PublishedOrSwitchedOff.Select(procedure => procedure.Name));
    public string? GroupInEnglish => TranslateStoredName(Topic.All.Select(group => group.Name));

    /// <summary>An entry holds a Vietnamese name and no id. A name that has since changed stays in Vietnamese.</summary>
    private string? TranslateStoredName(IEnumerable<Text> names) =>
        names.FirstOrDefault(name => name.Vi == row.OtherName)?.En ?? row.OtherName;
}
