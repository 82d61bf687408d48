using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>Data protection keys in the database: every host reads the same, and a new machine keeps the sign-ins.</summary>
internal sealed class StoredKeys(IDatabase database) : IXmlRepository
{
    private static readonly Statement Read = new("select xml from data_protection_keys order by name");
    private static readonly Statement Add = new(
        "insert into data_protection_keys (name, xml) values ($1:text, $2:text) on conflict (name) do nothing"
    );

    public IReadOnlyCollection<XElement> GetAllElements()
    {
        var keys = database.ListAsync(Read.With(), row => XElement.Parse(row.DecryptedText(0)));
        return keys.GetAwaiter().GetResult();
    }

    public void StoreElement(XElement element, string friendlyName) =>
        database
            .WriteAsync([
                Add.With(friendlyName, database.Cipher.Encrypt(element.ToString(SaveOptions.DisableFormatting))),
            ])
            .GetAwaiter()
            .GetResult();
}
