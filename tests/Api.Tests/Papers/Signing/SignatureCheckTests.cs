using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Database;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>Algorithms, revocation, time stamps and long-term forms. These tests need no host.</summary>
[Trait("group", "slow")]
public sealed class SignatureCheckTests
{
    private const string DocumentStamp = "ETSI.RFC3161";

    private static readonly DateTimeOffset Now = SigningAuthority.Now;
    private static readonly SigningAuthority Authority = new();
    private static readonly SigningAuthority Namesake = new(Authority.Unit);
    private static readonly X509Certificate2 Signer = Authority.Issue("Trần Văn Mẫu");
    private static readonly X509Certificate2 StampService = Authority.Issue("Time stamps", stampsTime: true);
    private static readonly X509Certificate2 UntrustedStampService = Namesake.Issue("Time stamps", stampsTime: true);
    private static readonly byte[] Original = PdfUpdate.PdfOf("<h1>Thông báo</h1><p>Họp lúc 8 giờ</p>");

    [Theory]
    [InlineData("pkcs1")]
    [InlineData("pss")]
    [InlineData("ecdsa")]
    public void A_signature_is_accepted_while_it_is_intact(string algorithm)
    {
        var sign = algorithm switch
        {
            "pkcs1" => Cms.By(Signer),
            "pss" => Cms.WithPss(Signer),
            _ => Cms.By(Authority.IssueForEcdsa("Trần Văn Mẫu")),
        };
        var file = Signed(sign);

        Check(file).Holders.ShouldHaveSingleItem().Name.ShouldBe("Trần Văn Mẫu");
        Check(WithChangedByte(file)).Fault.ShouldBe(SignatureFault.Altered);
        Check(Signed(bytes => WithChangedEnd(sign(bytes)))).Fault.ShouldBe(SignatureFault.Altered);
    }

    [Fact]
    public void A_signature_that_cannot_be_checked_is_not_called_altered()
    {
        byte[] bareRsaValue = [0x04, 0x03, 1, 2, 3];

        Check(Signed(WithUnknownAlgorithm)).Fault.ShouldBe(SignatureFault.Unsupported);
        Check(Signed(Cms.By(Signer, hash: "SHA1"))).Fault.ShouldBe(SignatureFault.Unsupported);
        Check(Signed(_ => bareRsaValue, subFilter: "adbe.x509.rsa_sha1")).Fault.ShouldBe(SignatureFault.Unsupported);
        Check(WithChangedByte(Signed(WithUnknownAlgorithm))).Fault.ShouldBe(SignatureFault.Altered);

        static byte[] WithUnknownAlgorithm(byte[] bytes)
        {
            byte[] rsaFamily = [0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01, 0x01];
            var cms = Cms.By(Signer)(bytes);
            cms[cms.AsSpan().LastIndexOf(rsaFamily) + rsaFamily.Length] = 99;
            return cms;
        }
    }

    [Fact]
    public void Revocation_counts_as_checked_only_with_a_current_list_that_the_issuer_has_signed()
    {
        var file = Signed(Cms.By(Signer));

        IsChecked(Authority.List()).ShouldBeTrue();
        IsChecked().ShouldBeFalse();
        IsChecked(Authority.List(until: -1)).ShouldBeFalse();
        IsChecked(Namesake.List(Signer)).ShouldBeFalse();

        bool IsChecked(params byte[][] lists) => Accepted(file, lists).RevocationChecked;
    }

    [Fact]
    public void A_revoked_signer_or_authority_is_refused_even_by_an_outdated_list()
    {
        var file = Signed(Cms.By(Signer));

        Check(file, Authority.List(Signer)).Fault.ShouldBe(SignatureFault.Revoked);
        Check(file, Authority.List(Signer, Now.AddDays(-9), until: -1)).Fault.ShouldBe(SignatureFault.Revoked);
        Check(file, Authority.List(Authority.Intermediate)).Fault.ShouldBe(SignatureFault.Revoked);
    }

    [Fact]
    public void A_time_stamp_says_whether_the_signing_came_before_the_revocation()
    {
        var signedAt = Now.AddDays(-3);
        var later = Now.AddDays(-2);
        var file = Signed(Cms.By(Signer, Cms.StampOf(StampService, signedAt)));

        var holder = Accepted(file, Authority.List(Signer, later));

        (holder.StampedAt, holder.RevokedAt).ShouldBe((signedAt, later));
        Check(file, Authority.List(Signer, signedAt)).Fault.ShouldBe(SignatureFault.Revoked);
    }

    [Fact]
    public void Only_a_time_stamp_that_verifies_saves_a_certificate_that_has_expired_since()
    {
        using var expired = Authority.IssueForEcdsa("Trần Văn Mẫu", until: -2);
        var stamp = Cms.StampOf(StampService, Now.AddDays(-3));

        FaultWith(stamp).ShouldBeNull();
        FaultWith(null).ShouldBe(SignatureFault.Expired);
        FaultWith(Cms.StampOf(UntrustedStampService, Now.AddDays(-3))).ShouldBe(SignatureFault.Expired);
        FaultWith(_ => stamp([1, 2, 3])).ShouldBe(SignatureFault.Expired);
        FaultWith(stamp, Authority.List(StampService)).ShouldBe(SignatureFault.Expired);

        SignatureFault? FaultWith(Func<byte[], byte[]>? token, params byte[][] lists) =>
            Check(Signed(Cms.By(expired, token)), lists).Fault;
    }

    [Theory]
    [InlineData(18)]
    [InlineData(7 * 60)]
    [InlineData(-7 * 60)]
    public void A_gap_between_the_clocks_refuses_no_file(int minutes)
    {
        using var shortLived = Authority.IssueForEcdsa("Trần Văn Mẫu", from: -0.01, until: 0.01);
        var time = Now.AddMinutes(minutes);

        Accepted(Signed(Cms.By(shortLived, Cms.StampOf(StampService, time)))).StampedAt.ShouldBe(time);
    }

    [Fact]
    public void Validation_data_and_a_document_time_stamp_may_follow_the_signature()
    {
        var longTerm = new PdfUpdate(Signed(Cms.By(Signer))).WithValidationData(Authority.List()).Write();
        var archived = new PdfUpdate(longTerm).Sign(Cms.StampOf(StampService, Now.AddDays(-3)), DocumentStamp);

        Accepted(longTerm).StampedAt.ShouldBeNull();
        Accepted(archived, Authority.List(Signer)).StampedAt.ShouldBe(Now.AddDays(-3));
        SignedPdf.CheckForeign(archived, Trusting(), Now).Fault.ShouldBeNull();
    }

    [Fact]
    public void Validation_data_must_not_bring_anything_else()
    {
        var signed = Signed(Cms.By(Signer));
        var unlisted = Encoding.Latin1.GetBytes("\n1 0 obj\n<</Length 0>>\nstream\n\nendstream\nendobj\n");

        byte[][] files =
        [
            WithData(signed).ReplaceContent(),
            WithData(signed).CoverWithWhiteBox(),
            WithData(signed).AddSignatureField("empty", "Họp"),
            WithData([.. signed, .. unlisted]).Write(),
            [.. WithData(signed).Write(), .. "more"u8],
        ];

        files.Select(file => Check(file).Fault).ShouldAllBe(fault => fault == SignatureFault.AddedAfterSigning);

        static PdfUpdate WithData(byte[] file) => new PdfUpdate(file).WithValidationData(Authority.List());
    }

    [Fact]
    public void A_document_time_stamp_must_verify_and_change_nothing_and_is_no_signature()
    {
        var signed = Signed(Cms.By(Signer));
        var stamp = Cms.StampOf(StampService, Now);

        FaultOf(signed, Cms.StampOf(UntrustedStampService, Now)).ShouldBe(SignatureFault.UnknownTimeStamp);
        FaultOf(signed, _ => stamp([1, 2, 3])).ShouldBe(SignatureFault.Altered);
        FaultOf(new PdfUpdate(signed).ReplaceContent(), stamp).ShouldBe(SignatureFault.ContentChanged);
        FaultOf(signed, stamp, overWord: "Họp").ShouldBe(SignatureFault.ContentChanged);
        FaultOf(Original, stamp).ShouldBe(SignatureFault.NotSigned);

        static SignatureFault? FaultOf(byte[] file, Func<byte[], byte[]> token, string? overWord = null) =>
            Check(new PdfUpdate(file).Sign(token, DocumentStamp, overWord)).Fault;
    }

    [Fact]
    public void A_foreign_file_may_be_anything_before_its_first_signature_and_only_gain_signatures_after_it()
    {
        var first = new PdfUpdate(new PdfUpdate(Original).AddPage()).Sign(Cms.By(Signer));

        var numbered = new PdfUpdate(first).Sign(Cms.By(Signer), overWord: "8");
        var changed = new PdfUpdate(new PdfUpdate(first).ReplaceContent()).Sign(Cms.By(Signer));

        SignedPdf.CheckForeign(numbered, Trusting(), Now).Holders.Count.ShouldBe(2);
        PdfWords.Read(numbered).Words.Where(word => word.IsCovered).Select(word => word.Text).ShouldBe(["8", "giờ"]);
        SignedPdf.CheckForeign(changed, Trusting(), Now).Fault.ShouldBe(SignatureFault.ContentChanged);
    }

    [Fact]
    public void No_damage_to_a_file_throws_and_none_to_its_signed_bytes_is_accepted()
    {
        var signed = Signed(Cms.By(Signer, Cms.StampOf(StampService, Now)));
        var file = new PdfUpdate(signed).WithValidationData(Authority.List()).Write();
        var gap = SignedRange.Read(file).Single();
        var random = new Random(55);

        foreach (var place in Enumerable.Range(0, 120).Select(turn => PlaceFor(turn % 3)))
        {
            var damaged = file.ToArray();
            damaged[place] = (byte)(file[place] == '1' ? '2' : '1');
            var verdict = SignedPdf.CheckForeign(damaged, Trusting(), Now);
            if (place < gap.GapStart)
                verdict.Fault.ShouldNotBeNull();
        }

        int PlaceFor(int part) =>
            part switch
            {
                0 => random.Next(gap.GapStart),
                1 => gap.GapStart + random.Next(6_000),
                _ => random.Next(gap.End, file.Length),
            };
    }

    [Fact]
    public void Authorities_and_lists_are_read_from_folders_of_PEM_and_DER_files()
    {
        using var authorities = new TemporaryFolder();
        using var lists = new TemporaryFolder();
        File.WriteAllBytes(authorities.File("root.crt"), Authority.Root.RawData);
        File.WriteAllText(authorities.File("below.crt"), Authority.Intermediate.ExportCertificatePem());
        File.WriteAllText(lists.File("damaged.crl"), "Not found");
        File.WriteAllBytes(lists.File("below.crl"), Authority.List());
        var roots = RootsOf(authorities.Path, lists.Path);
        var file = Signed(Cms.By(Signer));
        roots.JobFor(file, Now).Run().Holders.Single().RevocationChecked.ShouldBeTrue();

        File.WriteAllText(lists.File("below.crl"), PemEncoding.WriteString("X509 CRL", Authority.List(Signer)));

        roots.JobFor(file, Now).Run().Fault.ShouldBe(SignatureFault.Revoked);
    }

    [Theory]
    [InlineData("missing.pem", null)]
    [InlineData("README.md", null)]
    [InlineData("docs", null)]
    [InlineData(null, "missing")]
    public void A_setting_that_names_no_certificate_or_no_place_is_a_fault(string? roots, string? lists)
    {
        Should.Throw<ConfigurationFaultException>(() => RootsOf(InRepository(roots), InRepository(lists)));

        static string? InRepository(string? name) => name is null ? null : Path.Combine(Repository.Root, name);
    }

    [Fact]
    public void A_signature_that_an_earlier_release_stored_reads_as_not_checked_for_revocation()
    {
        const string Stored = """
            {"name":"A","subject":"CN=A","issuedBy":"B","serialNumber":"01","validUntil":"2027-01-05T00:00:00+00:00"}
            """;

        var holder = JsonSerializer.Deserialize<CertificateHolder>(Stored, CaseJson.Options)!;

        (holder.Name, holder.RevocationChecked, holder.RevokedAt, holder.StampedAt).ShouldBe(("A", false, null, null));
    }

    private static SigningRoots RootsOf(string? roots, string? lists) =>
        new(
            new ConfigurationBuilder()
                .AddInMemoryCollection([new("Signing:Roots", roots), new("Signing:RevocationLists", lists)])
                .Build(),
            NullLogger<SigningRoots>.Instance
        );

    private static byte[] Signed(Func<byte[], byte[]> sign, string subFilter = "ETSI.CAdES.detached") =>
        new PdfUpdate(Original).Sign(sign, subFilter);

    private static TrustedAuthorities Trusting(params byte[][] lists) =>
        new([Authority.Root, Authority.Intermediate], [.. lists.SelectMany(RevocationList.Read)]);

    private static SignatureVerdict Check(byte[] file, params byte[][] lists) =>
        SignedPdf.Check(file, Original, [], Trusting(lists), Now);

    private static CertificateHolder Accepted(byte[] file, params byte[][] lists)
    {
        var verdict = Check(file, lists);
        verdict.Fault.ShouldBeNull();
        return verdict.Holders.ShouldHaveSingleItem();
    }

    private static byte[] WithChangedByte(byte[] file)
    {
        var changed = file.ToArray();
        changed[file.AsSpan().IndexOf("endstream"u8) - 10] ^= 1;
        return changed;
    }

    /// <summary>A CMS without unsigned attributes ends with the signature's value.</summary>
    private static byte[] WithChangedEnd(byte[] cms) => [.. cms[..^1], (byte)(cms[^1] ^ 1)];
}
