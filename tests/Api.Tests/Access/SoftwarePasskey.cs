using System.Buffers.Binary;
using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using AngleSharp.Dom;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access;

/// <summary>Plays a device with a passkey, for a browser without script.</summary>
internal sealed class SoftwarePasskey
{
    private const byte OwnerVerified = 0x05;
    private const byte HasNewKey = 0x40;

    private readonly byte[] id = RandomNumberGenerator.GetBytes(20);
    private readonly ECParameters key = NewKey();

    public string Id => Base64Url.EncodeToString(id);

    public string UserHandle { get; set; } = "";

    /// <summary>The address at which the device believes the site to be.</summary>
    public Uri Site { get; init; } = new("http://localhost");

    public static async Task<SoftwarePasskey> AddAsync(PortalSession browser)
    {
        var passkey = new SoftwarePasskey();
        var page = await browser.Client.GetAsync(Phone.Page).PageAsync();
        var answer = await browser.PostAsync(Phone.Page, page, ("passkey", passkey.Create(page)));
        answer.Headers.Location.ShouldNotBeNull().OriginalString.ShouldEndWith("done=passkey-added");
        return passkey;
    }

    public static JsonElement OptionsOn(IDocument page) =>
        JsonElement.Parse(page.QuerySelector("[data-passkey]").ShouldNotBeNull().GetAttribute("data-passkey")!);

    /// <summary>Answers the challenge of a page that asks for a passkey.</summary>
    public async Task<HttpResponseMessage> UseAsync(PortalSession browser, string address, uint counter = 0)
    {
        var page = await browser.Client.GetAsync(address).PageAsync();
        return await browser.PostAsync(address, page, ("passkey", Sign(page, counter)));
    }

    /// <summary>Answers the challenge of a page that adds a passkey.</summary>
    public string Create(IDocument page)
    {
        UserHandle = OptionsOn(page).GetProperty("user").Text("id");
        byte[] credential = [.. new byte[16], 0, (byte)id.Length, .. id, .. PublicKey()];
        var attestation = new CborWriter();
        attestation.WriteStartMap(3);
        attestation.WriteTextString("fmt");
        attestation.WriteTextString("none");
        attestation.WriteTextString("attStmt");
        attestation.WriteStartMap(0);
        attestation.WriteEndMap();
        attestation.WriteTextString("authData");
        attestation.WriteByteString([.. DeviceData(OwnerVerified | HasNewKey, counter: 0), .. credential]);
        attestation.WriteEndMap();
        return Answer(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(BrowserData("webauthn.create", page)),
                attestationObject = Base64Url.EncodeToString(attestation.Encode()),
                transports = Array.Empty<string>(),
            }
        );
    }

    public string Sign(IDocument page, uint counter = 0)
    {
        var browserData = BrowserData("webauthn.get", page);
        var deviceData = DeviceData(OwnerVerified, counter);
        byte[] signed = [.. deviceData, .. SHA256.HashData(browserData)];
        using var signer = ECDsa.Create(key);
        var signature = signer.SignData(signed, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return Answer(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(browserData),
                authenticatorData = Base64Url.EncodeToString(deviceData),
                signature = Base64Url.EncodeToString(signature),
                userHandle = UserHandle,
            }
        );
    }

    private static ECParameters NewKey()
    {
        using var created = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return created.ExportParameters(includePrivateParameters: true);
    }

    /// <summary>A COSE key of the type EC2, for ES256 on the curve P-256.</summary>
    private byte[] PublicKey()
    {
        var cose = new CborWriter();
        cose.WriteStartMap(5);
        foreach (var number in new[] { 1, 2, 3, -7, -1, 1 })
            cose.WriteInt32(number);
        cose.WriteInt32(-2);
        cose.WriteByteString(key.Q.X!);
        cose.WriteInt32(-3);
        cose.WriteByteString(key.Q.Y!);
        cose.WriteEndMap();
        return cose.Encode();
    }

    private byte[] DeviceData(byte flags, uint counter)
    {
        var count = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(count, counter);
        return [.. SHA256.HashData(Encoding.UTF8.GetBytes(Site.Host)), flags, .. count];
    }

    private byte[] BrowserData(string type, IDocument page) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                type,
                challenge = OptionsOn(page).Text("challenge"),
                origin = Site.GetLeftPart(UriPartial.Authority),
            }
        );

    private string Answer(object response) =>
        JsonSerializer.Serialize(
            new
            {
                id = Id,
                rawId = Id,
                type = "public-key",
                response,
                clientExtensionResults = new { },
            }
        );
}
