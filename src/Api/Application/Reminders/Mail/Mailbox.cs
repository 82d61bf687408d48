using System.Text;
using System.Text.Json.Serialization;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// An email address with its display name. The constructor rejects an address that could break out of a header or an
/// SMTP command.
/// </summary>
public sealed record Mailbox
{
    private static readonly IdnMapping Idn = new() { UseStd3AsciiRules = true };

    [JsonConstructor]
    public Mailbox(string address, string? name = null)
    {
        ArgumentNullException.ThrowIfNull(address);
        if (!IsAddress(address))
            throw new ArgumentException($"'{address}' is not an email address.", nameof(address));
        Address = address;
        Name = name;
    }

    public string Address { get; }
    public string? Name { get; }

    /// <summary>
    /// The address for the wire. An international domain is in its ASCII form, so that only an international local part needs
    /// SMTPUTF8. If the local part is international, the domain must be in Unicode too.
    /// </summary>
    [JsonIgnore]
    public string WireAddress =>
        LocalPartOf(Address) + "@" + (NeedsSmtpUtf8 ? Idn.GetUnicode(AsciiDomain) : AsciiDomain);

    [JsonIgnore]
    public string AsciiDomain => Idn.GetAscii(DomainOf(Address));

    [JsonIgnore]
    public bool NeedsSmtpUtf8 => !Ascii.IsValid(LocalPartOf(Address));

    /// <summary>A plain dot-atom address, international letters included; quoted local parts and address literals are refused.</summary>
    public static bool IsAddress(string? text)
    {
        if (text is null or { Length: > 254 })
            return false;
        var at = text.LastIndexOf('@');
        if (at <= 0 || at == text.Length - 1)
            return false;
        var local = text[..at];
        if (
            local.Length > 64
            || local.StartsWith('.')
            || local.EndsWith('.')
            || local.Contains("..", StringComparison.Ordinal)
        )
            return false;
        if (
            !local.All(c =>
                char.IsLetterOrDigit(c)
                || "!#$%&'*+-/=?^_`{|}~.".Contains(c, StringComparison.Ordinal)
                || IsCombiningMark(c)
            )
        )
            return false;
        try
        {
            return Idn.GetAscii(text[(at + 1)..]).Length <= 253;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    public override string ToString() => Name is null ? Address : $"{Name} <{Address}>";

    private static string LocalPartOf(string address) => address[..address.LastIndexOf('@')];

    private static string DomainOf(string address) => address[(address.LastIndexOf('@') + 1)..];

    // in decomposed Unicode, Vietnamese tone marks are separate characters
    private static bool IsCombiningMark(char c) =>
        CharUnicodeInfo.GetUnicodeCategory(c) is UnicodeCategory.NonSpacingMark;
}
