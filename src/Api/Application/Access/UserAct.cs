using System.Text.Json.Serialization;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>Something that is done to somebody's account, posts or absences. Each decides for itself whether it may be, and leaves an entry in the protocol.</summary>
/// <remarks>The acts that can wait for a second person are stored under the names below.</remarks>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(CreateAccount), "create-account")]
[JsonDerivedType(typeof(DisableAccount), "disable-account")]
[JsonDerivedType(typeof(EnableAccount), "enable-account")]
[JsonDerivedType(typeof(GiveOneTimePassword), "give-one-time-password")]
[JsonDerivedType(typeof(LinkSubject), "link-subject")]
[JsonDerivedType(typeof(GivePost), "give-post")]
[JsonDerivedType(typeof(EndPost), "end-post")]
[JsonDerivedType(typeof(NoteAbsence), "note-absence")]
public abstract record UserAct(PersonId Person)
{
    private protected static readonly Refusal NoAccount = new(
        "no-account",
        "Đồng chí này chưa có tài khoản.",
        "This person has no account."
    );
    private protected static readonly Refusal LastAdministrator = new(
        "last-administrator",
        "Đây là người quản trị cuối cùng. Đề nghị giao chức danh quản trị cho người khác trước.",
        "This is the last administrator. Give the post to somebody else first."
    );

    /// <summary>As the protocol names it, for good.</summary>
    public abstract string Name { get; }

    /// <summary>Whether one may do it for oneself.</summary>
    public virtual bool IsOwn => false;

    /// <summary>The password that it sets. Its hash takes its time: it is made before anybody has to wait.</summary>
    internal virtual NewPassword? MakePassword() => null;

    /// <summary>Why it may not be; null when it may, and the desk has what it changes.</summary>
    internal abstract ValueTask<Refusal?> DecideAsync(UserDesk desk);

    private protected static Refusal At(string path, string vi, string en) => Refusal.At(path, "invalid", new(vi, en));

    private protected static Refusal NoReason =>
        Refusal.At("reason", Refusal.ReasonMissing.Code, Refusal.ReasonMissing.Sentence);

    private protected static string Written(DateOnly day) => Procedures.Api.Application.Shared.Written.Date(day);
}

/// <param name="Shown">to be shown once; null of one that he has chosen himself</param>
internal sealed record NewPassword(string Hash, string? Shown)
{
    public static NewPassword OneTime()
    {
        var made = OneTimePasswords.New();
        return new(OneTimePasswords.Hash(made), made);
    }
}

/// <summary>What came of an act.</summary>
/// <param name="Warnings">what whoever acts should know before he does</param>
/// <param name="OneTimePassword">to be shown once; nobody can read it again</param>
/// <param name="Account">as it stands after the act</param>
/// <param name="Repeated">the same request was answered before; nothing was done again</param>
public sealed record UserActResult(
    Refusal? Refusal,
    IReadOnlyList<Text> Warnings,
    string? OneTimePassword = null,
    Procedures.Api.Storage.Access.Account? Account = null,
    bool Repeated = false
)
{
    public static UserActResult No(Refusal refusal) => new(refusal, []);
}
