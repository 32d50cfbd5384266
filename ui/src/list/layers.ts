// The console's map: villages, what is open, and each register that is switched
// on. Every register has a letter and a colour of its own.
import GeoJSON from 'ol/format/GeoJSON'
import Feature, { type FeatureLike } from 'ol/Feature'
import { Point } from 'ol/geom'
import VectorLayer from 'ol/layer/Vector'
import OLMap from 'ol/Map'
import { fromLonLat } from 'ol/proj'
import VectorSource from 'ol/source/Vector'
import { Circle, Fill, Stroke, Style, Text } from 'ol/style'
import View from 'ol/View'

export interface Spot {
  id: string
  lng: number // 1e-6 degree, as lat
  lat: number
  title: string
  colour: string
  letter: string // of a register, or the number of matters at this place
}

const font = '"Noto Sans SC", "Microsoft YaHei", sans-serif'
const white = '#fff'
const around = 26 // px between marks that stand at the same place,
const close = 3000 // in 1e-6 degree, some 300 metres
const at = (lng: number, lat: number) => new Point(fromLonLat([lng / 1e6, lat / 1e6]))
const halo = new Stroke({ color: white, width: 4 })
const name = (text: string, offsetY: number, size = 13) =>
  new Text({ text, offsetY, font: `${size}px ${font}`, fill: new Fill({ color: '#33475b' }), stroke: halo })

const area = new Style({ fill: new Fill({ color: '#e8eef5' }), stroke: new Stroke({ color: '#9db0c4', width: 1.5 }) })

/** beside moves the nth mark of a place out of the way of the others. */
const beside = (n: number) => (n ? [Math.cos(n) * around, Math.sin(n) * around] : [0, 0])

function spotStyle(f: FeatureLike): Style {
  const s = f.get('spot') as Spot
  const displacement = beside(f.get('nth'))
  const look = { fill: new Fill({ color: s.colour }), stroke: new Stroke({ color: white, width: 2 }), displacement }
  const letter = new Text({
    text: s.letter, font: `600 13px ${font}`, fill: new Fill({ color: white }), offsetX: displacement[0], offsetY: 1 - displacement[1],
  })
  return new Style({ image: new Circle({ radius: 9 + 3 * s.letter.length, ...look }), text: letter })
}

export class TownMap {
  private readonly land = new VectorSource()
  private readonly names = new VectorSource()
  private readonly marks = new VectorSource()
  private readonly map: OLMap

  constructor(target: HTMLElement, pick: (id: string) => void) {
    this.map = new OLMap({
      target,
      layers: [
        new VectorLayer({ source: this.land, style: area }),
        new VectorLayer({ source: this.names, style: (f) => new Style({ text: name(f.get('name'), 22) }), declutter: true }),
        new VectorLayer({ source: this.marks, style: spotStyle }),
      ],
      view: new View({ center: [0, 0], zoom: 12, maxZoom: 18 }),
    })
    this.map.on('click', (e) => this.map.forEachFeatureAtPixel(e.pixel, (f) => {
      const spot = f.get('spot') as Spot | undefined
      if (spot) pick(spot.id)
      return !!spot
    }, { hitTolerance: 6 }))
  }

  villages(list: { name: string; lng?: number; lat?: number }[], outlines: object | null) {
    this.land.clear()
    this.names.clear()
    if (outlines) this.land.addFeatures(new GeoJSON().readFeatures(outlines, { featureProjection: 'EPSG:3857' }))
    this.names.addFeatures(list.filter((v) => v.lng && v.lat).map((v) => new Feature({ geometry: at(v.lng!, v.lat!), name: v.name })))
    const extent = (outlines ? this.land : this.names).getExtent()
    if (list.length && extent) this.map.getView().fit(extent, { padding: [50, 50, 50, 50], maxZoom: 15 })
  }

  show(spots: Spot[]) {
    const there = new Map<string, number>()
    this.marks.clear()
    this.marks.addFeatures(spots.map((spot) => {
      const place = [spot.lng, spot.lat].map((x) => Math.round(x / close)).join()
      const nth = there.get(place) ?? 0
      there.set(place, nth + 1)
      return new Feature({ geometry: at(spot.lng, spot.lat), spot, nth })
    }))
  }

  end() {
    this.map.dispose()
  }
}
