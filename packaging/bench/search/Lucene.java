import java.io.*;
import java.nio.charset.StandardCharsets;
import java.lang.management.ManagementFactory;
import java.nio.file.*;
import java.util.*;
import com.sun.management.OperatingSystemMXBean;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.cjk.CJKAnalyzer;
import org.apache.lucene.analysis.miscellaneous.PerFieldAnalyzerWrapper;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.*;
import org.apache.lucene.facet.*;
import org.apache.lucene.facet.sortedset.*;
import org.apache.lucene.index.*;
import org.apache.lucene.queries.mlt.MoreLikeThis;
import org.apache.lucene.search.*;
import org.apache.lucene.search.uhighlight.UnifiedHighlighter;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.QueryBuilder;

/**
 * The peer: Lucene as its users set it up for Chinese. It indexes records
 * from a file, and then answers one question a line: class, tab, text.
 */
public class Lucene {
    static final String[] FACETS = {"kind", "type", "village", "year", "state"};
    static final FacetsConfig CONFIG = new FacetsConfig();
    /** Pairs for texts; each character for itself, so that one alone is found too. */
    static final Analyzer ANALYZER = new PerFieldAnalyzerWrapper(new CJKAnalyzer(), Map.of("characters", new StandardAnalyzer()));

    public static void main(String[] args) throws Exception {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Path dir = Paths.get(args[0]);
        if (!Files.exists(dir)) {
            index(dir, args[1]);
        }
        try (IndexReader reader = DirectoryReader.open(FSDirectory.open(dir))) {
            Asker asker = new Asker(reader);
            OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            out.println("ready " + system.getProcessCpuTime() / 1e9);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] question = line.split("\t", 2);
                long start = System.nanoTime();
                if (question[0].startsWith("list ")) {
                    out.println(asker.list(question[0].substring(5), question[1]));
                    continue;
                }
                long total = asker.ask(question[0], question[1]);
                out.println((System.nanoTime() - start) + " " + total);
            }
        }
    }

    static void index(Path dir, String file) throws IOException {
        FieldType text = new FieldType(TextField.TYPE_STORED);
        text.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS_AND_OFFSETS);
        FieldType set = new FieldType(TextField.TYPE_NOT_STORED);
        set.setIndexOptions(IndexOptions.DOCS);
        set.setOmitNorms(true);
        IndexWriterConfig config = new IndexWriterConfig(ANALYZER).setRAMBufferSizeMB(128);
        try (IndexWriter writer = new IndexWriter(FSDirectory.open(dir), config);
                BufferedReader records = Files.newBufferedReader(Paths.get(file))) {
            for (String line = records.readLine(); line != null; line = records.readLine()) {
                String[] v = line.split("\t");
                Document d = new Document();
                d.add(new StringField("id", v[0], Field.Store.YES));
                d.add(new StringField("number", v[1], Field.Store.YES));
                d.add(new Field("name", v[2], text));
                for (int i = 0; i < FACETS.length; i++) {
                    d.add(new SortedSetDocValuesFacetField(FACETS[i], v[3 + i]));
                }
                d.add(new NumericDocValuesField("at", Long.parseLong(v[8])));
                d.add(new Field("text", v[9], text));
                d.add(new Field("characters", v[9], set));
                writer.addDocument(CONFIG.build(d));
            }
        }
    }

    /** Answers questions with the ten best, their snippets, and all facets. */
    static class Asker {
        final IndexSearcher searcher;
        final UnifiedHighlighter highlighter;
        final SortedSetDocValuesReaderState state;
        final MoreLikeThis alike;

        Asker(IndexReader reader) throws IOException {
            searcher = new IndexSearcher(reader);
            searcher.setQueryCache(null);
            highlighter = new UnifiedHighlighter(searcher, ANALYZER);
            state = new DefaultSortedSetDocValuesReaderState(reader);
            alike = new MoreLikeThis(reader);
            alike.setAnalyzer(ANALYZER);
            alike.setFieldNames(new String[] {"text"});
            alike.setMaxQueryTerms(100);
            alike.setMinTermFreq(1);
            alike.setMinDocFreq(2);
        }

        long ask(String kind, String text) throws IOException {
            Query query = query(kind, text);
            if (kind.equals("similar")) {
                return searcher.search(query, 100).scoreDocs.length;
            }
            if (kind.equals("question")) { // block-max WAND, which counts no facets
                TopDocs top = searcher.search(query, 10);
                highlighter.highlight("text", query, top);
                return top.totalHits.value;
            }
            FacetsCollector facets = new FacetsCollector();
            TopDocs top = FacetsCollector.search(searcher, query, 10, facets);
            Facets counts = new SortedSetDocValuesFacetCounts(state, facets);
            for (String facet : FACETS) {
                counts.getTopChildren(30, facet);
            }
            highlighter.highlight("text", query, top);
            return top.totalHits.value;
        }

        /** The hundred best, for questions whose answers are known. */
        String list(String kind, String text) throws IOException {
            StringJoiner ids = new StringJoiner(" ");
            for (ScoreDoc hit : searcher.search(query(kind, text), 100).scoreDocs) {
                ids.add(searcher.doc(hit.doc).get("id"));
            }
            return ids.toString();
        }

        Query query(String kind, String text) throws IOException {
            QueryBuilder builder = new QueryBuilder(ANALYZER);
            switch (kind) {
                case "number":
                    return new TermQuery(new Term("number", text));
                case "name":
                    return builder.createPhraseQuery("name", text);
                case "similar":
                    return alike.like("text", new StringReader(text));
                case "question":
                    return builder.createBooleanQuery("text", text, BooleanClause.Occur.SHOULD);
                case "1char":
                    return new TermQuery(new Term("characters", text));
                default:
                    BooleanQuery.Builder all = new BooleanQuery.Builder();
                    for (String word : text.split(" ")) {
                        all.add(builder.createPhraseQuery("text", word), BooleanClause.Occur.MUST);
                    }
                    return all.build();
            }
        }
    }
}
